// Turns what the page is asked into the input of the search, and the settings that a search found back into those of
// the form.

import type { LossInput } from '../../engine/loss_service';
import type { FaultKind, LossCase, LossRequest } from '../../engine/plan';
import type { Store } from '../../model/store/store';
import { type CheckRequest, type CheckSettings, checkSettingsOf } from '../../model/subjects/check';
import { findLossLabels } from '../../text/labels/find_loss';

/** The mildest first. */
export const FAULT_KINDS: FaultKind[] = ['isolate', 'crash', 'power-loss', 'lose-disk'];
export const FAULT_COUNTS = ['1', '2', '3', '4', '5', '6'];

/** Three replicas, and otherwise Kafka's defaults. An address always spells these four out, or none. */
const MAIN_DEFAULTS = {
  'replication.factor': '3',
  'min.insync.replicas': '1',
  'unclean.leader.election.enable': 'false',
  acks: 'all',
};
export const DEFAULTS = {
  ...MAIN_DEFAULTS,
  client: 'java',
  kafka: '4.3',
  failures: FAULT_KINDS.join(),
  'max-failures': '3',
};
export const RECOMMENDED = { ...MAIN_DEFAULTS, 'min.insync.replicas': '2' };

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

function withoutDefaults(settings: CheckSettings): CheckSettings {
  return Object.fromEntries(
    Object.entries(settings).filter(([name, value]) => value && value !== DEFAULT_BY_NAME[name]),
  );
}

/** An empty value removes a setting. */
export const changed = (settings: CheckSettings, change: CheckSettings): CheckSettings => ({
  ...MAIN_DEFAULTS,
  ...withoutDefaults({ ...settings, ...change }),
});

/** The settings of a case, with the limits of `before`. */
export function settingsOf({ copies, settings }: LossCase, before: CheckSettings): CheckSettings {
  const limits = Object.entries(before).filter(([name]) => name.endsWith('failures'));
  const found = checkSettingsOf([...limits, ...settings.map((setting) => setting.split('='))]);
  return changed(found, { 'replication.factor': `${copies}` });
}

export const hasDefaultAnswer = ({ settings = {}, source, level }: CheckRequest): boolean =>
  !source && !level && Object.entries(settings).every(([name, value]) => value === DEFAULT_BY_NAME[name]);

/** The input of the search, or else what is wrong with a limit in the address. The search checks the other values. */
export function inputOf({ settings = {}, source, level }: CheckRequest, store: Store): LossInput | string {
  const { failures = DEFAULTS.failures, 'max-failures': most = DEFAULTS['max-failures'], ...rest } = settings;
  const labels = findLossLabels(store.words);
  const allow = failures.split(/[\s,]+/) as FaultKind[];
  if (!allow.every((kind) => FAULT_KINDS.includes(kind)))
    return labels.badParameter({ given: `failures=${failures}`, valid: FAULT_KINDS });
  if (!FAULT_COUNTS.includes(most)) return labels.badParameter({ given: `max-failures=${most}`, valid: FAULT_COUNTS });
  const request = { ...(level ? LEVEL_LIMITS : { allow, faults: Number(most), diskFaults: null }), acks: null };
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
