// Words the report of the search: the verdict, the fix with its price and what it leaves, and what was tried.
// `attack_player.ts` draws into the empty element `.attack`.

import { keyed } from 'lit/directives/keyed.js';
import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { AttackRun, AttackStep, Basis, CheckReport, FaultKind, Fix, SettingChange } from '../../engine/plan';
import type { Send } from '../../model/store/intent';
import { button, collapsible, copyText } from '../../panel/controls';
import { findLossLabels } from '../../text/labels/find_loss';
import { yourClusterLabels } from '../../text/labels/your_cluster';
import type { Words } from '../../text/words';
import type { Form } from './form';
import { DEFAULTS, FAULT_COUNTS, FAULT_KINDS, RECOMMENDED } from './question';

/** A finished report. `request` is what it answers, and `most` the limit on its failures. */
export type Answer = Form & { report: CheckReport; most: number; send: Send };

/** No loss was found, and every case accepts writes, also while one broker is down. */
export const isSound = ({ search: { outcome } }: CheckReport): boolean =>
  outcome.kind === 'not-found' && outcome.neverAcknowledged.length + outcome.refusingWithOneDown.length === 0;

/** "two network cuts and a power loss" */
function failuresInWords(words: Words, kinds: readonly FaultKind[]): string {
  const counts = FAULT_KINDS.map((kind) => ({ kind, count: kinds.filter((other) => other === kind).length }));
  const present = counts.filter(({ count }) => count > 0);
  return words.joinWithAnd(present.map(({ kind, count }) => findLossLabels(words).counted({ count })[kind]));
}

export interface Verdict {
  tone: 'bad' | 'caution' | 'plain' | 'good';
  headline: string;
  sentences: (string | false | null)[];
}

export function verdictOf({ words, report, request: { level }, most }: Answer): Verdict {
  const labels = findLossLabels(words);
  const { outcome, condition, isInconclusive, cases } = report.search;
  const recommended = condition === '' ? labels.recommended : labels.recommendedAsAssumed;
  const isRecommended = report.isRecommended && !level;
  const isLimited = report.kinds.length < FAULT_KINDS.length && !level;
  const onlyKinds = isLimited && labels.onlyKinds({ kinds: report.kinds.map((kind) => labels.kinds[kind]) });
  if (outcome.kind === 'lost' && report.attack !== null) {
    const kinds = outcome.faults.map(({ kind }) => kind);
    const failures = failuresInWords(words, kinds);
    const { cause, steps } = report.attack;
    const leader = steps.find(({ record, leader }) => record === 'lost' && leader !== null)?.leader ?? null;
    const lost = level ? labels.levelLost({ failures }) : labels.lost({ failures });
    return {
      tone: isRecommended ? 'caution' : 'bad',
      headline: isRecommended ? `${recommended}\n${labels.stillLost}` : lost,
      sentences: [
        isRecommended && labels.itTakes({ failures }),
        cause && labels.causes[cause],
        leader !== null && labels.leadsWithout({ broker: leader }),
        isInconclusive ? labels.mayBeFewer : labels.fewest({ count: kinds.length }),
        onlyKinds,
      ],
    };
  }
  const acceptsNothing = outcome.kind === 'not-found' && outcome.neverAcknowledged.length === cases.length;
  const say = (tone: Verdict['tone'], headline: string, ...sentences: Verdict['sentences']) => ({
    tone,
    headline,
    sentences,
  });
  if (level) return isSound(report) ? say('good', labels.solved) : say('caution', labels.levelRejectsWrites);
  if (isInconclusive) return say('caution', labels.inconclusive);
  if (acceptsNothing) return say('caution', labels.acceptsNothing);
  const notFound = labels.notFound({ most });
  const caveats = [
    onlyKinds,
    condition !== '' && labels.asAssumed,
    labels.noProof,
    !isSound(report) && labels.someRefuse,
  ];
  return isRecommended ? say('plain', recommended, notFound, ...caveats) : say('plain', notFound, ...caveats);
}

export function answerBody(answer: Answer): TemplateResult {
  const { words, report, request, send } = answer;
  const labels = findLossLabels(words);
  const { level, source } = request;
  const closing = (level: string) => html`<p>${labels.closingRemark}</p>
    <div class="check-buttons">${button(labels.finish, () => send({ kind: 'level-finished', level }), 'primary')}
      ${button(labels.tryAllFailures, () => send({ kind: 'find-loss', request: { settings: RECOMMENDED } }))}</div>`;
  return html`${source ? sourceNote(answer) : nothing}
    ${report.attack ? keyed(report, html`<div class="attack"></div>`) : nothing}
    ${report.attack && !level ? fixView(answer, report.attack) : nothing}
    ${level && isSound(report) ? closing(level) : nothing}
    ${report.attack ? collapsible(labels.tried, whatWasTried(answer)) : nothingFound(answer)}`;
}

/** Which settings a paste or the stage has led to, and where each came from. */
function sourceNote({ words, report: { search, attack }, request: { source } }: Answer): TemplateResult {
  const labels = findLossLabels(words);
  const clusterLabels = yourClusterLabels(words);
  const originOf = ({ origin, line }: Basis) =>
    origin === 'assumed' && line !== null
      ? clusterLabels.hint({ line })
      : clusterLabels.origins({ line: line ?? 0 })[origin];
  const fact = (basis: Basis) => html`<div data-origin=${basis.origin}><dt>${clusterLabels.names[basis.fact]}</dt>
    <dd><b>${basis.origin === 'unknown' ? '?' : basis.value}</b>
      <span class="quiet">${originOf(basis)}</span></dd></div>`;
  const shown = attack?.case ?? search.cases[0];
  return html`<div class="check-source">
    ${search.warnings.map((warning) => html`<p class="check-warning" lang="en">${warning}</p>`)}
    <p><b>${labels.sources[source?.kind ?? 'paste']}</b> ${attack && `${labels.searchedSettings(attack.case)}.`}
      ${attack && search.cases.length > 1 ? labels.weakestCombination({ count: search.cases.length }) : nothing}
      ${shown && !search.isInconclusive ? labels.linkHolds({ topic: shown.topic }) : nothing}</p>
    ${search.facts.length > 0 ? html`<dl>${search.facts.map(fact)}</dl>` : nothing}
  </div>`;
}

function fixView(answer: Answer, attack: AttackRun): TemplateResult {
  const { words, report, most, set } = answer;
  const labels = findLossLabels(words);
  const { fix, isRecommended } = report;
  if (fix === null) return html`<p class="check-warning">${labels.noFix}</p>`;
  const { changes, remaining } = fix;
  const apply = () => set(Object.fromEntries(changes.map(({ name, value }) => [name, value])));
  const risk =
    remaining.length === 0
      ? `${labels.notFound({ most })} ${labels.noProof}`
      : labels.remaining({ count: remaining.length, failures: failuresInWords(words, remaining) });
  return html`<div class="check-fix">
    <section><h4>${isRecommended ? labels.beyondRecommended : labels.smallestChange}</h4>
      ${changes.map((change) => lineToCopy(words, change))}</section>
    <section><h4>${labels.price}</h4>
      <ul>${priceOf(words, attack, fix).map((sentence) => html`<li>${sentence}</li>`)}</ul></section>
    <section><h4>${labels.remainingRisk}</h4><p>${risk}</p>
      ${answer.areSettingsKnown ? button(labels.applyChange, apply) : nothing}</section>
  </div>`;
}

/** Lets a long name of a setting wrap between its words. */
export const breakingAtDots = (text: string): unknown => text.split(/(?<=\.)/).map((part) => html`${part}<wbr />`);

const SHORT_NAMES = {
  acks: 'acks',
  'unclean.leader.election.enable': 'unclean',
  'replication.factor': 'replicas',
  'min.insync.replicas': 'minimum',
  'flush.messages': 'flush',
} as const;

function lineToCopy(words: Words, { name, value }: SettingChange): unknown {
  const labels = findLossLabels(words);
  // A topic has no setting for its replication factor.
  const line = name === 'replication.factor' ? `--replication-factor ${value}` : `${name}=${value}`;
  const copy = async ({ currentTarget }: Event) => {
    const copyButton = currentTarget as HTMLElement;
    const isCopied = await copyText(line);
    copyButton.textContent = isCopied ? labels.copied : labels.selected;
    if (!isCopied) getSelection()?.selectAllChildren(copyButton.previousElementSibling as Element);
  };
  // Another line gets new elements, so that its button does not still say "Copied".
  const row = html`<div class="check-line"><code>${breakingAtDots(line)}</code>
    <button type="button" class="plain" .textContent=${labels.copy} @click=${copy}></button></div>`;
  return html`${keyed(line, row)}<p class="quiet">${labels.places({ value })[SHORT_NAMES[name]]}</p>`;
}

function priceOf(words: Words, attack: AttackRun, { changes, run }: Fix): string[] {
  const labels = findLossLabels(words);
  const down = run.writesStopWith;
  const before = attack.writesStopWith;
  const stop = labels.writesStop({ down, copies: run.case.copies });
  /** The number of the step that ends the last stretch of such steps; 0 if there is none. */
  const stepAfter = (isWaiting: (step: AttackStep, index: number) => boolean) => {
    const last = run.steps.findLastIndex(isWaiting);
    return last < 0 ? 0 : last + 2;
  };
  const acknowledgedAt = stepAfter(({ record }) => record === 'unacknowledged');
  const ledAt = stepAfter(({ leader }, index) => leader === null && attack.steps[index]?.leader !== null);
  const costOf = ({ name, value }: SettingChange) => {
    const short = SHORT_NAMES[name];
    return short === 'unclean' || short === 'minimum' ? [] : labels.costs({ value })[short];
  };
  return [
    // Writes that survive more failures than before are no price.
    ...(down > before ? [] : [`${stop} ${down === before ? labels.asBefore : labels.before({ down: before })}`]),
    ...changes.flatMap(costOf),
    ...(acknowledgedAt > 0 ? [labels.retriesUntil({ step: acknowledgedAt })] : []),
    ...(ledAt > 0 ? [labels.leaderlessUntil({ step: ledAt })] : []),
  ];
}

function nothingFound(answer: Answer): TemplateResult {
  const { words, report, request, most, limit } = answer;
  const labels = findLossLabels(words);
  const { cases, outcome } = report.search;
  const warning = (index: number) => {
    if (outcome.kind !== 'not-found') return nothing;
    if (outcome.neverAcknowledged.includes(index)) return labels.neverAcknowledged;
    return outcome.refusingWithOneDown.includes(index) ? labels.refusesWrites : nothing;
  };
  const more = `${most + 1}`;
  const searchOn = button(labels.tryMore({ most: most + 1 }), () => limit({ 'max-failures': more }));
  return html`<section class="check-tried"><h4>${labels.tried}</h4>
    ${cases.map((settings, index) => html`<p>${labels.searchedSettings(settings)}. <b>${warning(index)}</b></p>`)}
    ${whatWasTried(answer)}
    ${!request.level && FAULT_COUNTS.includes(more) ? searchOn : nothing}
  </section>`;
}

function whatWasTried({ words, report: { search, kinds }, request, most }: Answer): TemplateResult {
  const labels = findLossLabels(words);
  const { runs, states, notes } = search;
  const { client, kafka } = { ...DEFAULTS, ...request.settings };
  // The notes on a paste or the stage name the software too.
  const assumed = request.source
    ? notes.map((note) => html`<p class="quiet" lang="en">${note}</p>`)
    : html`<p class="quiet">${labels.software({ kafka, client: client === 'java' ? 'Java' : client })}</p>`;
  return html`<p>${labels.searchSummary({ runs, states, most, kinds: kinds.map((kind) => labels.kinds[kind]) })}</p>
    <p class="quiet">${labels.method} ${labels.notTried}</p>${assumed}`;
}
