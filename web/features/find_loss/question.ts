// Turns what the page is asked into the input of the search, and the settings that a search found back into those of
// the form.

import type { Store } from '../../src/model/store/store';
import { findLossLabels } from '../../src/text/labels/find_loss';
import type { Decision, FaultKind, LossCase, LossRequest, Recommendation, Weakness } from '../../types/plan';
import { PRODUCER_CLIENTS } from '../shared/software';
import type { LossInput } from '../workers/loss_service';
import { type CheckRequest, type CheckSettings, checkSettingsOf } from './address';
import engineDefaults from './default_settings.json';

/** The mildest first. */
export const FAULT_KINDS: FaultKind[] = ['isolate', 'crash', 'power-loss', 'lose-disk'];
export const FAULT_COUNTS = ['1', '2', '3', '4', '5', '6'];

/** Three replicas, and otherwise Kafka's defaults. */
const MAIN_DEFAULTS = engineDefaults.main;
export const DEFAULTS = {
  ...MAIN_DEFAULTS,
  ...engineDefaults.others,
  failures: FAULT_KINDS.join(),
  'max-failures': '3',
};
export const RECOMMENDED = { ...MAIN_DEFAULTS, ...engineDefaults.recommended };

/** The facts that a verdict needs from the reader, with their parameters and usual values. */
export const FIELDS = [
  { fact: 'copies', name: 'replication.factor', values: ['1', '2', '3', '4'] },
  { fact: 'min-isr', name: 'min.insync.replicas', values: ['1', '2', '3'] },
  { fact: 'unclean-election', name: 'unclean.leader.election.enable', values: ['false', 'true'] },
  { fact: 'acks', name: 'acks', values: ['0', '1', 'all'] },
  { fact: 'storage', name: 'storage', values: ['persistent', 'ephemeral'] },
] as const;
export type Field = (typeof FIELDS)[number];

/** The facts that a line of a paste can leave open, and that the address has no parameter for. */
export const OTHER_FIELDS = [
  { fact: 'offsets-copies', values: ['1', '2', '3'] },
  { fact: 'transaction-log', values: ['1/1', '3/1', '3/2', 'unused'] },
  { fact: 'controllers', values: ['separate', 'combined'] },
  { fact: 'idempotence', values: ['false', 'true'] },
] as const;

export const LEVEL_START = {
  ...MAIN_DEFAULTS,
  'replication.factor': '1',
  'unclean.leader.election.enable': 'true',
  acks: '1',
};
/** Crashes are left out, because with them three faults break even the intended solution. */
const LEVEL_LIMITS: Limits = { allow: ['isolate', 'lose-disk'], faults: 3, diskFaults: 1 };

type Limits = Pick<LossRequest, 'allow' | 'faults' | 'diskFaults'>;

const DEFAULT_BY_NAME: Record<string, string> = DEFAULTS;

const isMain = (name: string) => name in MAIN_DEFAULTS;
const isLimit = (name: string) => name.endsWith('failures');

const keeping = (settings: CheckSettings, isKept: (name: string, value: string) => boolean): CheckSettings =>
  Object.fromEntries(Object.entries(settings).filter(([name, value]) => isKept(name, value)));

/** The reader has neither pasted anything nor given one of the four main settings, not even misspelt. */
export const isExample = ({ settings = {}, source }: CheckRequest): boolean =>
  !source && !settings.misspelt && !Object.keys(settings).some(isMain);

/** The form starts with the defaults chosen. Once the reader gives one of the four, the rest aren't the reader's. */
export const chosenSettings = (request: CheckRequest): CheckSettings =>
  isExample(request) ? { ...MAIN_DEFAULTS, ...request.settings } : (request.settings ?? {});

/** An empty value removes a setting. */
export const changed = (settings: CheckSettings, change: CheckSettings): CheckSettings =>
  keeping(
    { ...settings, ...change },
    // Each client has its own default for the timeout.
    (name, value) =>
      value !== '' && (isMain(name) || name === 'delivery.timeout.ms' || value !== DEFAULT_BY_NAME[name]),
  );

export const limitsOf = ({ settings = {} }: CheckRequest): CheckSettings => keeping(settings, isLimit);

export const mostFailures = ({ settings }: CheckRequest): number =>
  Number(settings?.['max-failures'] ?? DEFAULTS['max-failures']);

export const settingsOfCase = ({ copies, settings }: LossCase): CheckSettings => ({
  ...MAIN_DEFAULTS,
  ...checkSettingsOf(settings.map((setting) => setting.split('='))),
  'replication.factor': `${copies}`,
});

type Answered = Pick<Decision, 'verdict' | 'weakest' | 'others' | 'assumed' | 'otherWeakSpots' | 'doubts' | 'restsOn'>;

/** These depend on more than the address has, such as the brokers' timers. */
const BEYOND_ADDRESS: Weakness[] = ['rule-off', 'no-retries', 'short-delivery-timeout', 'short-request-timeout'];

/** What the verdict has found beyond the settings in the address. Without it, a link would give a better verdict. */
function findingsOf({ verdict, weakest, others, otherWeakSpots, doubts, restsOn }: Answered, isPaste: boolean): string {
  const isChange = verdict === 'change';
  const findings = {
    // A run on the stage rests on anything but choices only if it was imported from a paste.
    paste: isPaste || restsOn !== 'choices',
    change: isChange && weakest.weaknesses.every((weakness) => BEYOND_ADDRESS.includes(weakness)),
    'weak-spot': otherWeakSpots.length > 0 || others.some(({ weaknesses }) => weaknesses.length > 0),
    doubt: !isChange && doubts.length > 0,
  };
  return Object.entries(findings)
    .flatMap(([name, applies]) => (applies ? [name] : []))
    .join();
}

/** The client and the version that were chosen for a paste, if the form has them. */
function softwareOf(source: CheckRequest['source']): CheckSettings {
  if (source?.kind !== 'paste') return {};
  const client = PRODUCER_CLIENTS.find(([name]) => name === source.facts?.client)?.[0] ?? '';
  return changed({}, { client, kafka: source.kafka ?? '' });
}

/**
 * The settings of a paste or the stage, for the form and the address. A link must not turn an assumption into an
 * assurance, so an assumed value is left out unless it is one to change.
 */
export function settingsOf(decision: Answered, source?: CheckRequest['source']): CheckSettings {
  const { verdict, weakest, assumed } = decision;
  const findings = findingsOf(decision, source?.kind === 'paste');
  const software = softwareOf(source);
  const lacksParameter = OTHER_FIELDS.some(({ fact }) => assumed.includes(fact));
  if (verdict === 'unknown' || (verdict === 'ask' && lacksParameter)) return software;
  const isAssumed = (name: string) => FIELDS.some((field) => field.name === name && assumed.includes(field.fact));
  const isWeak = (name: string) => verdict === 'change' && weakest.changes.some((change) => change.name === name);
  const confirmed = keeping(settingsOfCase(weakest.case), (name) => !isAssumed(name) || isWeak(name));
  const settings = { ...confirmed, ...software, ...(findings !== '' && { findings }) };
  if (weakest.volatility) return { ...settings, storage: 'ephemeral' };
  // Without the parameter, storage counts as persistent.
  return isAssumed('storage') ? { ...settings, storage: 'unknown' } : settings;
}

/** The same question with the recommended change. A paste or the stage stays, because it may have other weak spots. */
export function withChange(request: CheckRequest, { changes, subjects, volatility }: Recommendation): CheckRequest {
  const { source } = request;
  const pairs = [...changes, ...(volatility ? [{ name: 'storage', value: DEFAULTS.storage }] : [])];
  if (source) {
    const proposals = [...(source.proposals ?? []), ...pairs.map(({ name, value }) => ({ name, value, subjects }))];
    return { ...request, source: { ...source, proposals } };
  }
  const change = Object.fromEntries(pairs.map(({ name, value }) => [name, value]));
  // The change answers that finding, but the rest of the sender's input is still unknown.
  const words = request.settings?.findings?.split(',').map((word) => (word === 'change' ? 'paste' : word));
  const findings = [...new Set(words)].join();
  return { ...request, settings: changed(chosenSettings(request), { ...change, findings }) };
}

/** The question after a choice in the form. Only another client or version keeps a paste, and checks it again. */
export function withChoice(request: CheckRequest, change: CheckSettings): CheckRequest {
  const { source, ...withoutSource } = request;
  const { client, kafka } = change;
  if (source?.kind === 'paste' && (client || kafka)) {
    const facts = { ...source.facts, ...(client && { client }) };
    return { ...request, source: { ...source, facts, kafka: kafka ?? source.kafka } };
  }
  const settings = changed(chosenSettings(request), { ...change, ...(source && { findings: '' }) });
  return { ...withoutSource, settings };
}

export function hasDefaultAnswer(request: CheckRequest): boolean {
  const settings = chosenSettings(request);
  const isDefault = Object.entries(settings).every(([name, value]) => value === DEFAULT_BY_NAME[name]);
  return !request.source && isDefault && Object.keys(MAIN_DEFAULTS).every((name) => name in settings);
}

/** The input of the search, or else what is wrong with a limit in the address. The search checks the other values. */
export function inputOf(question: CheckRequest, store: Store): LossInput | string {
  const { source, level } = question;
  const settings = chosenSettings(question);
  const { failures = DEFAULTS.failures, 'max-failures': most = DEFAULTS['max-failures'], ...rest } = settings;
  const labels = findLossLabels(store.words);
  const allow = failures.split(/[\s,]+/) as FaultKind[];
  if (!allow.every((kind) => FAULT_KINDS.includes(kind)))
    return labels.badParameter({ given: `failures=${failures}`, valid: FAULT_KINDS });
  if (!FAULT_COUNTS.includes(most)) return labels.badParameter({ given: `max-failures=${most}`, valid: FAULT_COUNTS });
  const limits = level ? LEVEL_LIMITS : { allow, faults: Number(most), diskFaults: null };
  const request = { ...limits, acks: null, proposals: source?.proposals ?? [] };
  if (source?.kind === 'paste') {
    const { text, facts, kafka } = source;
    return {
      text,
      request: { ...request, source: { kind: 'paste' }, ...(facts && { facts }), ...(kafka && { kafka }) },
    };
  }
  if (source?.kind === 'stage') {
    const { shownRun, draft } = store.state;
    // Free play has a producer for each value of acks. The search uses the one that is chosen.
    const acks = shownRun?.isFreePlay ? draft.acks : null;
    const position = shownRun?.position ?? 0;
    return { text: store.storyText ?? '', request: { ...request, source: { kind: 'run', position }, acks } };
  }
  const { client = DEFAULTS.client, kafka = DEFAULTS.kafka, ...kafkaSettings } = rest;
  const lines = Object.entries(kafkaSettings).map(([name, value]) => `${name}=${value}`);
  return { text: lines.join('\n'), request: { ...request, source: { kind: 'settings' }, client, kafka } };
}
