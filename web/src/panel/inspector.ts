// The inspector: the selected thing's state under Kafka's names, with a button for its menu.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { Field, Inspection } from '../engine/explain';
import type { Send } from '../model/intent';
import type { State } from '../model/state';
import { definitionOf, type Entry } from '../text/glossary';
import { say } from '../text/messages';
import { inspectorWords, page } from '../text/page';
import { icon } from './icon';
import { metrics } from './metrics';
import { term, withTerms } from './terms';
import { asks } from './why';

export function inspector({ shown, selected }: State, off: string, send: Send): TemplateResult | typeof nothing {
  if (shown === null || selected === null) return nothing;
  const { inspection = null, questions = [] } = shown.inspected ?? {};
  const isGone = shown.inspected !== null && inspection === null;
  const actions = (event: Event) => {
    const { left, top, right, bottom } = (event.currentTarget as Element).getBoundingClientRect();
    send({ want: 'menu', target: selected, at: { left, top, right, bottom } });
  };
  return html`<section class="inspector ${off}" part="inspector" aria-labelledby="inspector-title">
    <div class="inspector-head">
      <h3 id="inspector-title">${say(inspection?.title ?? page.inspector)}</h3>
      ${
        isGone
          ? nothing
          : html`<button type="button" class="quiet-button" aria-haspopup="dialog" @click=${actions}>${inspectorWords.actions}</button>`
      }
      <button type="button" class="plain icon-button" aria-label=${inspectorWords.close} title=${inspectorWords.close}
        @click=${() => send({ want: 'select', thing: null })}>${icon('close')}</button>
    </div>
    ${inspection === null ? html`<p class="quiet">${isGone ? inspectorWords.gone : inspectorWords.needsEngine}</p>` : [asks(questions, send), content(inspection), metrics(shown.metrics)]}
  </section>`;
}

/** Field names and the first occurrence of each glossary term open a definition. */
function content({ notes, sections }: Inspection): TemplateResult {
  const seen = new Set(sections.flatMap(({ fields }) => fields.flatMap(({ name }) => definitionOf(say(name)) ?? [])));
  return html`${notes.map((note) => html`<p class="inspector-note">${withTerms(say(note), seen)}</p>`)}
    ${sections.map(({ title, fields }) => html`${title === null ? nothing : html`<h4>${say(title)}</h4>`}${facts(fields, seen)}`)}`;
}

function facts(fields: readonly Field[], seen: Set<Entry>): TemplateResult | typeof nothing {
  if (fields.length === 0) return nothing;
  return html`<dl class="facts">
    ${fields.map(({ name, value, meaning }) => html`<div><dt><code>${named(say(name))}</code></dt><dd><code>${say(value)}</code><span class="quiet">${withTerms(say(meaning), seen)}</span></dd></div>`)}
  </dl>`;
}

function named(name: string): TemplateResult | (string | TemplateResult)[] {
  const entry = definitionOf(name);
  return entry === undefined ? breakable(name) : term(name, entry);
}

/** A long name may be broken after its dots, and nowhere else. */
function breakable(name: string): (string | TemplateResult)[] {
  return name.split(/(?<=\.)/).map((part) => html`${part}<wbr />`);
}
