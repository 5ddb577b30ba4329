// Words the search for the shortest attack: what it found, and what it tried. The course's last level consists of it.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { Send } from '../../src/model/store/intent';
import { button } from '../../src/panel/controls';
import { findLossLabels } from '../../src/text/labels/find_loss';
import type { Words } from '../../src/text/words';
import type { AttackRun, CheckReport, FaultKind } from '../../types/plan';
import { weaknessInWords } from './decision_view';
import { type Form, limitsForm } from './form';
import { DEFAULTS, FAULT_KINDS, mostFailures, RECOMMENDED } from './question';
import { playerSlot } from './run_player';

/** No loss was found, and every case accepts writes, also while one broker is down. */
export const isSound = ({ search: { outcome } }: CheckReport): boolean =>
  outcome.kind === 'not-found' && outcome.neverAcknowledged.length + outcome.refusingWithOneDown.length === 0;

/** "two network cuts and a power loss" */
function failuresInWords(words: Words, kinds: readonly FaultKind[]): string {
  const counts = FAULT_KINDS.map((kind) => ({ kind, count: kinds.filter((other) => other === kind).length }));
  const present = counts.filter(({ count }) => count > 0);
  return words.joinWithAnd(present.map(({ kind, count }) => findLossLabels(words).counted({ count })[kind]));
}

/** The failures of the attack in words, and how they lose the record. Null if there is no attack. */
function describeAttack(words: Words, { search: { outcome }, attack }: CheckReport) {
  if (outcome.kind !== 'lost' || attack === null) return null;
  const kinds = outcome.faults.map(({ kind }) => kind);
  return { failures: failuresInWords(words, kinds), cause: attack.cause && findLossLabels(words).causes[attack.cause] };
}

export function progressOf(words: Words, report: CheckReport | null): string {
  const labels = findLossLabels(words);
  const outcome = report?.search.outcome;
  return outcome?.kind === 'searching' ? labels.progress({ faults: outcome.faults }) : labels.searching;
}

export function searchView(form: Form, report: CheckReport | null): TemplateResult {
  const { words } = form;
  const progress = html`<span aria-hidden="true">${progressOf(words, report)}</span>`;
  return html`${limitsForm(form)}
    <p role="status">${report?.isDone ? finding(form, report) : progress}</p>
    ${report?.isDone ? [attackView(words, report), whatWasTried(form, report)] : nothing}`;
}

function finding({ words, request }: Form, report: CheckReport): TemplateResult {
  const labels = findLossLabels(words);
  const { search, fix, attack } = report;
  const most = mostFailures(request);
  const say = (result: string, ...sentences: unknown[]) =>
    html`<b>${result}</b> ${sentences.filter(Boolean).join(' ')}`;
  const doubt = search.isInconclusive && labels.inconclusive;
  const described = describeAttack(words, report);
  if (described === null) {
    const weaknesses = search.recommendations.flatMap((one) =>
      one.weaknesses.map((it) => weaknessInWords(words, one, it)),
    );
    const result = search.hasInjectedFault ? labels.notFound({ most }) : labels.nothingInjected;
    return say(result, labels.noProof, doubt, ...new Set(weaknesses));
  }
  const failures = failuresInWords(words, fix?.remaining ?? []);
  return say(
    labels.lost(described),
    search.cases.length > 1 && attack && labels.concerns({ topics: attack.case.topic }),
    described.cause,
    doubt,
    fix && (fix.remaining.length > 0 ? labels.remaining({ failures }) : labels.noneRemaining({ most })),
    labels.anySettingsFail,
  );
}

function attackView(words: Words, { attack, fix }: CheckReport): unknown {
  if (attack === null) return nothing;
  const labels = findLossLabels(words);
  const outcomes = { unsent: 'waits', unacknowledged: 'waits', acknowledged: 'kept', lost: 'lost' } as const;
  const runOf = (run: AttackRun, heading: string) => ({
    ...run,
    heading,
    outcome: outcomes[run.steps.at(-1)?.record ?? 'unsent'],
  });
  return playerSlot(attack, {
    title: labels.storyTitle,
    steps: attack.steps.map(({ act, broker, rack }) => ({
      name: rack === null ? labels.acts({ broker: broker ?? 0 })[act] : labels.rackActs({ rack })[act as FaultKind],
      isFailure: FAULT_KINDS.some((kind) => kind === act),
    })),
    runs: [runOf(attack, labels.asGiven), ...(fix ? [runOf(fix.run, labels.withChange)] : [])],
  });
}

function whatWasTried({ words, request }: Form, { search, kinds }: CheckReport): TemplateResult {
  const labels = findLossLabels(words);
  const { runs, states, cases, outcome } = search;
  const warning = (index: number) => {
    if (outcome.kind !== 'not-found') return nothing;
    if (outcome.neverAcknowledged.includes(index)) return labels.neverAcknowledged;
    return outcome.refusingWithOneDown.includes(index) ? labels.refusesWrites : nothing;
  };
  const most = mostFailures(request);
  return html`<section class="check-tried"><h4>${labels.tried}</h4>
    ${cases.map((settings, index) => html`<p>${labels.searchedSettings(settings)}. <b>${warning(index)}</b></p>`)}
    <p>${labels.searchSummary({ runs, states, most, kinds: kinds.map((kind) => labels.kinds[kind]) })}</p>
    <p class="quiet">${labels.method} ${labels.notTried}</p>
  </section>`;
}

export function levelVerdict(words: Words, report: CheckReport): TemplateResult {
  const labels = findLossLabels(words);
  const attack = describeAttack(words, report);
  if (attack) return html`<h3 data-tone="bad">${labels.levelLost(attack)}</h3><p>${attack.cause}</p>`;
  if (!isSound(report)) return html`<h3 data-tone="caution">${labels.levelRejectsWrites}</h3>`;
  return html`<h3 data-tone="good">${labels.solved}</h3><p>${labels.closingRemark}</p>`;
}

export function levelBody(form: Form, report: CheckReport, level: string, send: Send): TemplateResult {
  const labels = findLossLabels(form.words);
  const settings = { ...RECOMMENDED, failures: DEFAULTS.failures };
  const closing = html`<div class="check-buttons">
    ${button(labels.finish, () => send({ kind: 'level-finished', level }), 'primary')}
    ${button(labels.tryAllFailures, () => send({ kind: 'page', name: 'check', request: { settings } }))}</div>`;
  // The level would be no challenge with its solution beside it.
  return html`${isSound(report) ? closing : attackView(form.words, { ...report, fix: null })}
    ${whatWasTried(form, report)}`;
}
