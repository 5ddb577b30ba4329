// The table under a verdict on the page "Your cluster": the facts that decide it, each with its value and where that
// comes from. A value that Kafka hasn't printed can be changed in place.

import { live } from 'lit/directives/live.js';
import { html, nothing, type TemplateResult } from 'lit/html.js';
import { inputValue } from '../../src/panel/controls';
import { yourClusterLabels } from '../../src/text/labels/your_cluster';
import type { Words } from '../../src/text/words';
import type { Basis, Choices, Fact, FileLine } from '../../types/plan';
import type { Analysis, ClusterModel } from './model';

/** All that the user has chosen. Stored choices have two of the facts in fields of their own. */
export function chosenFacts({ facts, minIsr, client }: Choices): NonNullable<Choices['facts']> {
  return { ...(minIsr !== null && { 'min-isr': String(minIsr) }), ...(client && { client }), ...facts };
}

/** An empty `value` takes the choice back. */
function withFact({ facts }: Choices, fact: Fact, value: string): Partial<Choices> {
  if (fact === 'min-isr') return { minIsr: value === '' ? null : Number(value) };
  const { [fact]: _, ...others } = facts ?? {};
  return { facts: value === '' ? others : { ...others, [fact]: value } };
}

/** Whether a line of the paste has the value, without showing that it is in force. */
const isHint = ({ origin, line }: Basis) => origin === 'assumed' && line !== null;

/** What follows the word "line". */
export const lineNumber = (words: Words, line: number, inFile?: FileLine): number | string =>
  inFile ? yourClusterLabels(words).lineOfFile(inFile) : line;

/** Where a value comes from. */
export function originInWords(words: Words, basis: Basis): string {
  const labels = yourClusterLabels(words);
  const line = lineNumber(words, basis.line ?? 0, basis.inFile);
  if (basis.origin === 'read' && basis.fromFile) return labels.written({ line });
  return isHint(basis) ? labels.hint({ line }) : labels.origins({ line })[basis.origin];
}

export function factTable(words: Words, model: ClusterModel, analysis: Analysis): TemplateResult | typeof nothing {
  const labels = yourClusterLabels(words);
  const { answer, overview, input } = analysis;
  // A list shows a choice while it is tried, and goes back if the planner rejects it.
  const chosen = chosenFacts((model.state.pendingInput ?? input).choices);
  const valueList = (basis: Basis, options: string[]) => {
    const { fact, value, origin } = basis;
    // A choice does not replace an unsafe value in a file.
    const choice = (isHint(basis) || basis.fromFile) && model.state.pendingInput === null ? '' : (chosen[fact] ?? '');
    const own = origin === 'unknown' ? '?' : value;
    const choose = (event: Event) => model.changeChoices((choices) => withFact(choices, fact, inputValue(event)));
    return html`<select aria-label=${labels.names[fact]} @change=${choose}>
      <option value="" .selected=${live(choice === '')}>${choice === '' ? own : labels.asInThePaste}</option>
      ${options.map((option) => html`<option value=${option} .selected=${live(option === choice)}>${option}</option>`)}
    </select>`;
  };
  const cell = (basis: Basis) => {
    const { fact, value, origin } = basis;
    const options = overview.options[fact];
    // A topic that was built by clicking has its values in the dialog.
    const isOpen = basis.fromFile || (origin !== 'read' && (origin !== 'chosen' || fact in chosen));
    return html`<div data-origin=${origin}>
      <dt>${labels.names[fact]}</dt>
      <dd>${options && isOpen ? valueList(basis, options) : html`<strong>${value}</strong>`}
        <span>${originInWords(words, basis)}</span></dd>
    </div>`;
  };
  if (answer.facts.length === 0) return nothing;
  return html`<div class="facts" role="group" aria-label=${labels.title}><dl>${answer.facts.map(cell)}</dl></div>`;
}
