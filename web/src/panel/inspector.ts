// The inspector: the selected thing's state under Kafka's names, with a button for its menu.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { ExplainedMetric, Field, Inspection } from '../engine/explain';
import type { Send } from '../model/intent';
import type { State } from '../model/state';
import { definitionOf, type Entry } from '../text/glossary';
import { menuWords } from '../text/menu';
import { say } from '../text/messages';
import { metricWords } from '../text/metrics';
import { inspectorWords, pageWords } from '../text/page';
import { button, collapsible, controlRect } from './controls';
import { term, withTerms } from './terms';
import { questionButtons } from './why';

/** `hiddenClass` is the CSS class that hides the panel while another tab is open. */
export function inspector(
  { shown, selected }: State,
  hiddenClass: string,
  send: Send,
): TemplateResult | typeof nothing {
  if (shown === null || selected === null) return nothing;
  const { inspection = null, questions = [] } = shown.inspectorContent ?? {};
  const isGone = shown.inspectorContent !== null && inspection === null;
  const actions = html`<button type="button" class="quiet-button" aria-haspopup="dialog"
    @click=${(event: Event) => send({ kind: 'menu', target: selected, at: controlRect(event) })}>${menuWords.actions} …</button>`;
  return html`<section class="inspector ${hiddenClass}" part="inspector" aria-labelledby="inspector-title">
    <h3 id="inspector-title">${say(inspection?.title ?? pageWords.tabs.inspector)}</h3>
    <div class="inspector-actions">
      ${isGone ? nothing : actions}${button(menuWords.clearSelection, () => send({ kind: 'select', entity: null }))}
    </div>
    ${inspection === null ? html`<p class="quiet">${isGone ? inspectorWords.doesNotExist : inspectorWords.needsEngine}</p>` : [content(inspection, questionButtons(questions, send)), metrics(shown.metrics)]}
  </section>`;
}

/** Field names and the first occurrence of each glossary term open a definition. */
function content({ notes, sections }: Inspection, questions: unknown): TemplateResult {
  const markedTerms = new Set(
    sections.flatMap(({ fields }) => fields.flatMap(({ name }) => definitionOf(say(name)) ?? [])),
  );
  return html`${notes.map((note) => html`<p class="inspector-note">${withTerms(say(note), markedTerms)}</p>`)}${questions}
    ${sections.map(({ title, fields }) => html`${title === null ? nothing : html`<h4>${say(title)}</h4>`}${facts(fields, markedTerms)}`)}`;
}

function facts(fields: readonly Field[], markedTerms: Set<Entry>): TemplateResult | typeof nothing {
  if (fields.length === 0) return nothing;
  return html`<dl class="facts">
    ${fields.map(({ name, value, meaning }) => fact(withDefinition(say(name)), say(value), withTerms(say(meaning), markedTerms)))}
  </dl>`;
}

function withDefinition(name: string): TemplateResult | string {
  const entry = definitionOf(name);
  return entry === undefined ? name : term(name, entry);
}

/** What a broker or controller reports to JMX. */
function metrics(reported: readonly ExplainedMetric[]): TemplateResult | typeof nothing {
  if (reported.length === 0) return nothing;
  const row = ({ mbean, name, value, meaning }: ExplainedMetric, i: number) =>
    html`${mbean === reported[i - 1]?.mbean ? nothing : html`<h4>${mbean}</h4>`}<dl class="facts">${fact(name, String(value), say(meaning))}</dl>`;
  return collapsible(metricWords.title, html`<p class="quiet hint">${metricWords.note}</p>${reported.map(row)}`);
}

function fact(name: unknown, value: string, meaning: unknown): TemplateResult {
  return html`<div><dt><code>${name}</code></dt><dd><code>${value}</code><span class="quiet">${meaning}</span></dd></div>`;
}
