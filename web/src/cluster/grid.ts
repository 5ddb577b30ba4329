// The replica grid of Your cluster: brokers are rows and partitions are columns. Partitions that the answer names come first.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { BrokerRow, Column, ControllerRow, Finding, Role } from '../engine/plan';
import { clusterWords as words } from '../text/cluster';
import { button } from './controls';
import { type ClusterModel, COLUMNS, type Result } from './model';

/** Up to this many partitions need no search field. */
const SEARCH_THRESHOLD = 10;
/** With more brokers than this, the grid is dense: each broker's row is one line high. */
const DENSE_THRESHOLD = 6;

interface ColumnWithFinding extends Omit<Column, 'finding'> {
  /** The most severe finding about the partition. */
  finding: Finding | undefined;
}

export function grid(model: ClusterModel, result: Result): TemplateResult {
  const { brokers, partitionCount, controllers } = result.overview;
  const { shown, matching } = result.columns;
  const columns = shown.map((column) => ({ ...column, finding: result.answer.findings[column.finding ?? -1] }));
  const hasReplicaBehind = columns.some(({ roles }) => Object.values(roles).some(isBehind));
  const hint = hasReplicaBehind ? html`<p class="quiet">${words.lateHint}</p>` : nothing;
  return html`<div class="replicas">
    ${controllers.length === 0 ? nothing : html`<p class="row controllers"><span class="quiet">${words.controllers}</span> ${controllers.map(controller)}</p>`}
    <div class="grid ${brokers.length > DENSE_THRESHOLD ? 'dense' : ''}">
      <table aria-label=${words.gridLabel}>
        <thead>
          <tr><th class="corner quiet" rowspan="2" scope="col">${words.ifRestarted}</th>${topicHeaders(columns)}<td class="rest"></td></tr>
          <tr>${columns.map(partitionHeader)}<td></td></tr>
        </thead>
        <tbody>${brokers.map((row) => brokerRow(model, result, row, columns))}</tbody>
      </table>
    </div>
    ${partitionCount > SEARCH_THRESHOLD ? searchField(model, columns.length, matching) : hint}
  </div>`;
}

function controller({ id, state }: ControllerRow): TemplateResult {
  const variant = { down: 'off', unknown: 'unsure', active: '', standby: '' }[state];
  return html`<span data-state=${state}><strong class="id ${variant}">${id}</strong> ${words.controllerStates[state]}</span>`;
}

function searchField(model: ClusterModel, shown: number, all: number): TemplateResult {
  return html`<p class="row quiet">
    <input type="search" aria-label=${words.filter} placeholder=${words.filter} .value=${model.state.filter}
      @input=${({ target }: Event) => model.showColumns({ filter: (target as HTMLInputElement).value })} />
    ${words.partitionsShown(shown, all)}
    ${shown < all ? button(words.showMore, () => model.showColumns({ columns: shown + COLUMNS }), { variant: 'link' }) : nothing}
  </p>`;
}

/** One header over each run of columns of the same topic. */
function topicHeaders(columns: ColumnWithFinding[]): TemplateResult[] {
  const topicStarts = columns.flatMap(({ topic }, at) => (topic === columns[at - 1]?.topic ? [] : { topic, at }));
  return topicStarts.map(
    ({ topic, at }, n) =>
      html`<th class="topic" scope="col" colspan=${(topicStarts[n + 1]?.at ?? columns.length) - at} title=${topic}><span .style=${`--characters:${topic.length}`}>${breakable(topic)}</span></th>`,
  );
}

/** A long name wraps after its dots, dashes and underscores. */
function breakable(name: string): TemplateResult[] {
  return name.split(/(?<=[._-])/).map((part) => html`${part}<wbr>`);
}

function partitionHeader({ name, number, description, finding }: ColumnWithFinding): TemplateResult {
  const harm = finding?.tone === 'good' ? undefined : finding;
  return html`<th class="number ${harm?.tone ?? 'quiet'}" scope="col" title="${name} ${description}">${number}${
    harm === undefined ? nothing : html` <span role="img" aria-label=${harm.label}>!</span>`
  }</th>`;
}

function isBehind(role: Role | undefined): boolean {
  return role === 'late' || role === 'new';
}

function brokerRow(
  model: ClusterModel,
  { question }: Result,
  { broker, verdict, tone, isLate }: BrokerRow,
  columns: ColumnWithFinding[],
): TemplateResult {
  const { id, rack, down, guessed } = broker;
  const isChosen = question.kind === 'what-if' && [id, rack].includes(question.target);
  const link = (text: string, onClick: () => void) =>
    button(text, onClick, { variant: 'link', label: words.brokerButtonLabel(text, id) });
  const catchUp = (partition: string | null) =>
    model.choose(({ caughtUp }) => ({ caughtUp: [...caughtUp, { broker: id, partition }] }));
  const correctGuess = () => model.choose((choices) => ({ down: { ...choices.down, [id]: !down } }));
  const replica = ({ name, roles }: ColumnWithFinding) => {
    const role = roles[id];
    if (role === undefined) return nothing;
    if (!isBehind(role)) return html`<span class="replica ${role}">${role}</span>`;
    const label = words.replicaCaughtUp(role, name, id);
    return html`<button type="button" class="replica late" aria-label=${label} title=${label} @click=${() => catchUp(name)}>${role}</button>`;
  };
  return html`<tr class=${isChosen ? 'chosen' : nothing}>
    <th scope="row"><div class="broker">
      <div>
        <strong class="id ${down ? 'off' : ''}">${id}</strong> <span class="quiet">${rack === null ? nothing : words.rack(rack)}</span>
        <p class=${tone}>${verdict}</p>
        ${guessed && !broker.madeUp ? link(down ? words.markLate : words.markDown, correctGuess) : nothing}
        ${isLate ? link(words.markCaughtUp, () => catchUp(null)) : nothing}
      </div>
      ${button(words.whatIf, () => model.ask({ kind: 'what-if', target: id, fault: 'stop' }), { label: words.brokerButtonLabel(words.whatIf, id) })}
    </div></th>
    ${columns.map((column) => html`<td data-tone=${column.finding?.tone ?? nothing}>${replica(column)}</td>`)}
    <td></td>
  </tr>`;
}
