// Words the decision: the verdict, the lines to change with their price, and what it all assumes.

import { keyed } from 'lit/directives/keyed.js';
import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { Basis, Decision, LossCase, Recommendation, SettingChange, Verdict } from '../../engine/plan';
import { asOptions, button, choiceField, collapsible, copyText } from '../../panel/controls';
import { findLossLabels } from '../../text/labels/find_loss';
import { yourClusterLabels } from '../../text/labels/your_cluster';
import type { Words } from '../../text/words';
import { type Form, fieldLabel } from './form';
import { DEFAULTS, FIELDS, settingsOfCase } from './question';

export type Answer = Form & { decision: Decision };

/** More would push the change off a phone's screen. The table of incidents shows the rest. */
const MAX_CAUSES = 2;
const MAX_NAMED_TOPICS = 3;

/** A parameter of the address that was not understood never reaches the engine, and may be a weak setting. */
export const verdictOf = ({ decision: { verdict }, request }: Answer): Verdict =>
  request.settings?.misspelt && verdict !== 'change' ? 'unknown' : verdict;

/** Until then, a table of incidents or a list of the settings would pass for an answer. */
export const isDecided = (answer: Answer): boolean => ['keep', 'change'].includes(verdictOf(answer));

const asLine = ({ name, value }: SettingChange): string => `${name}=${value}`;

/** Lets a long name of a setting wrap between its words. */
const breakingAtDots = (text: string): unknown => text.split(/(?<=\.)/).map((part) => html`${part}<wbr />`);

const isEphemeral = ({ weaknesses }: Recommendation) => weaknesses.includes('ephemeral-storage');

const replicasAfter = (weakest: Recommendation): number =>
  Number(weakest.changes.find(({ name }) => name === 'replication.factor')?.value ?? weakest.case.copies);

function topicsInWords(words: Words, { topics }: Recommendation): string {
  const count = topics.length - MAX_NAMED_TOPICS;
  const more = count > 0 ? [findLossLabels(words).moreTopics({ count })] : [];
  return words.joinWithAnd([...topics.slice(0, MAX_NAMED_TOPICS), ...more]);
}

export function verdictView(answer: Answer): TemplateResult {
  const { words, decision } = answer;
  const labels = findLossLabels(words);
  const { weakest, others, assumed } = decision;
  const say = (tone: string, headline: string, ...sentences: string[]) =>
    html`<h3 data-tone=${tone}>${headline}</h3><p>${sentences.join(' ')}</p>`;
  const verdict = verdictOf(answer);
  if (verdict === 'keep') return say('good', labels.keep, labels.whyKeep, labels.keepAssumes);
  if (verdict === 'ask') return say('caution', labels.ask({ count: assumed.length }), labels.whyAsk);
  if (verdict === 'unknown') return say('caution', labels.unknown, labels.whyUnknown);
  const causes = weakest.weaknesses.slice(0, MAX_CAUSES).map((weakness) => labels.weaknesses[weakness]);
  const hasSeveralTopics = others.length > 0 || weakest.topics.length > 1;
  const othersToChange = others.some(({ changes }) => changes.length > 0);
  return say(
    'bad',
    (isEphemeral(weakest) ? labels.moveToVolumes : labels.change)({ count: weakest.changes.length }),
    ...(hasSeveralTopics ? [labels.concerns({ topics: topicsInWords(words, weakest) })] : []),
    ...(causes.length > 0 ? causes : [labels.otherCause]),
    ...(othersToChange ? [labels.othersToChange] : []),
  );
}

/** What to do: the lines to change or the values to supply, and the input to correct. */
export function adviceView(answer: Answer): TemplateResult {
  const { words, decision, request, set } = answer;
  const labels = findLossLabels(words);
  const verdict = verdictOf(answer);
  const { misspelt } = request.settings ?? {};
  const parameters = [...new URLSearchParams(misspelt)].map((pair) => pair.join('='));
  const misspeltNote = html`<p class="check-warning">${labels.misspelt({ parameters })}
    ${button(labels.remove, () => set({ misspelt: '' }), 'plain')}</p>`;
  const otherTopics = (other: Recommendation) => html`<li><b>${topicsInWords(words, other)}:</b>
    ${other.changes.length > 0 ? other.changes.map(asLine).join(', ') : labels.nothingToChange}</li>`;
  const hasOthers = verdict === 'change' && decision.others.length > 0;
  return html`${misspelt ? misspeltNote : nothing}
    ${verdict === 'change' ? changeView(answer) : nothing}
    ${verdict === 'ask' ? questions(answer) : nothing}
    ${decision.warnings.map((warning) => html`<p class="check-warning" lang="en">${warning}</p>`)}
    ${hasOthers ? html`<ul class="check-others">${decision.others.map(otherTopics)}</ul>` : nothing}`;
}

const assumedFields = ({ assumed }: Decision) => FIELDS.filter(({ fact }) => assumed.includes(fact));

function questions({ words, decision, supply }: Answer): TemplateResult {
  const fields = assumedFields(decision).map((field) =>
    choiceField(fieldLabel(words, field), asOptions(field.values), [], (value) => supply(field, value)),
  );
  return html`<div class="check-ask">${fields}</div>`;
}

function changeView({ words, decision, set }: Answer): unknown {
  const labels = findLossLabels(words);
  const { weakest, writesStopWith } = decision;
  const steps = stepsOf(words, decision);
  if (steps.length === 0) return nothing;
  const changes = Object.fromEntries(weakest.changes.map(({ name, value }) => [name, value]));
  if (isEphemeral(weakest)) changes.storage = '';
  const values = settingsOfCase(weakest.case);
  const assumed = assumedFields(decision).map(({ name }) => `${name}=${values[name] ?? 'persistent'}`);
  const [before, down] = writesStopWith;
  // Writes that survive as many failures as before are no price.
  const stop = down < before ? labels.writesStop({ down, copies: replicasAfter(weakest) }) : undefined;
  const price = [...steps.map(({ cost }) => cost), stop].filter(Boolean).join(' ');
  return html`<div class="check-fix">
    <ol>${steps.map((step) => stepView(words, step))}</ol>
    <div>${price === '' ? nothing : html`<p><b>${labels.price}</b> ${price}</p>`}
      ${assumed.length > 0 ? html`<p class="quiet">${labels.assumedValues({ assumed })}</p>` : nothing}
      ${button(labels.applyChange, () => set(changes), 'plain')}</div>
  </div>`;
}

/** One part of the change: a line to copy or else a task, where it goes, and what it costs. */
type Step = ({ line: string } | { task: string }) & { place: string; cost?: string };

function stepsOf(words: Words, decision: Decision): Step[] {
  const labels = findLossLabels(words);
  const { weakest, facts, brokers, isStrimzi } = decision;
  const line = facts.find(({ fact }) => fact === 'storage')?.line ?? null;
  const storage = isStrimzi
    ? { line: 'type: persistent-claim', place: labels.placeInStrimzi }
    : { task: labels.useVolumes, place: labels.placeOfVolumes({ line }) };
  const count = brokers === null ? 0 : replicasAfter(weakest) - brokers;
  return [
    ...(isEphemeral(weakest) ? [{ ...storage, cost: labels.costOfVolumes }] : []),
    ...(brokers && count > 0 ? [{ task: labels.addBrokers({ count, brokers }), place: labels.fewBrokers }] : []),
    ...weakest.changes.map((change) => stepOf(words, change, weakest.case)),
  ];
}

function stepOf(words: Words, change: SettingChange, given: LossCase): Step {
  const { name, value } = change;
  const places = findLossLabels(words).places({ value, copies: given.copies });
  const costs = findLossLabels(words).costs({ value });
  const line = asLine(change);
  // Kafka caps the minimum at the number of replicas, including those that are still being added.
  const minimum = Number(settingsOfCase(given)['min.insync.replicas']);
  if (name === 'replication.factor') {
    const place = minimum > given.copies ? places.replicasBelowMinimum : places.replicas;
    // A topic has no setting for its replication factor.
    return { line: `--replication-factor ${value}`, place, cost: costs.replicas };
  }
  if (name === 'acks') return { line, place: places.acks, cost: costs.acks };
  if (name !== 'min.insync.replicas') return { line, place: places.topic, cost: costs.unclean };
  // The price of a higher minimum is that writes stop sooner.
  const isLowered = Number(value) < Math.min(minimum, given.copies);
  return isLowered ? { line, place: places.topic, cost: costs.minimum } : { line, place: places.minimum };
}

function stepView(words: Words, step: Step): unknown {
  const labels = findLossLabels(words);
  const place = html`<small>${step.place}</small>`;
  if ('task' in step) return html`<li class="check-line"><b>${step.task}</b>${place}</li>`;
  const copy = async ({ currentTarget }: Event) => {
    const copyButton = currentTarget as HTMLElement;
    const isCopied = await copyText(step.line);
    copyButton.textContent = isCopied ? labels.copied : labels.selected;
    if (!isCopied) getSelection()?.selectAllChildren(copyButton.previousElementSibling as Element);
  };
  // Another line gets new elements, so that its button does not still say "Copied".
  return keyed(
    step.line,
    html`<li class="check-line"><code>${breakingAtDots(step.line)}</code>
      <button type="button" class="plain" .textContent=${labels.copy} @click=${copy}></button>${place}</li>`,
  );
}

/** Where each value of a paste came from, and what the runs take for granted. */
export function assumptionsView(answer: Answer): TemplateResult {
  const { words, decision, request } = answer;
  const labels = findLossLabels(words);
  const clusterLabels = yourClusterLabels(words);
  const originOf = ({ origin, line }: Basis) =>
    origin === 'assumed' && line !== null
      ? clusterLabels.hint({ line })
      : clusterLabels.origins({ line: line ?? 0 })[origin];
  const fact = (basis: Basis) => html`<div data-origin=${basis.origin}><dt>${clusterLabels.names[basis.fact]}</dt>
    <dd><b>${basis.origin === 'unknown' ? '?' : basis.value}</b>
      <span class="quiet">${originOf(basis)}</span></dd></div>`;
  const { source } = request;
  const shown = decision.weakest.case;
  const { client, kafka } = { ...DEFAULTS, ...request.settings };
  const sourceNote = html`<div class="check-source">
    <p><b>${labels.sources[source?.kind ?? 'paste']}</b>
      ${isDecided(answer) ? `${labels.searchedSettings(shown)}. ${labels.linkHolds(shown)}` : nothing}</p>
    ${decision.facts.length > 0 ? html`<dl>${decision.facts.map(fact)}</dl>` : nothing}</div>`;
  // The notes on a paste or the stage name the software too.
  const software = source
    ? decision.notes.map((note) => html`<p lang="en">${note}</p>`)
    : html`<p>${labels.software({ kafka, client: client === 'java' ? 'Java' : client })}</p>`;
  return html`${source ? sourceNote : nothing}
    ${collapsible(labels.assumptions, html`<p>${labels.incidentMethod}</p><p>${labels.notChecked}</p>${software}`)}`;
}
