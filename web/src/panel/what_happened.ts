// The event log. The newest events are emphasised. Events of other partitions carry their name.

import { guard } from 'lit/directives/guard.js';
import { html, type TemplateResult } from 'lit/html.js';
import type { LogLine } from '../engine/explain';
import type { Send } from '../model/intent';
import { partitionInView } from '../model/question';
import type { Shown, State } from '../model/state';
import type { Entry } from '../text/glossary';
import { say } from '../text/messages';
import { page } from '../text/page';
import { clock } from '../text/quantity';
import { ruleWords } from '../text/rule';
import { placeOf } from './controls';
import { withTerms } from './terms';

export function whatHappened(
  { shown, selected, openPartition }: State,
  hiddenClass: string,
  send: Send,
): TemplateResult {
  if (shown === null) return html``;
  const inView = partitionInView(shown.board, selected, openPartition, shown.focus)?.name ?? '';
  const isAtEvent = shown.log.at(-1)?.lastPosition === shown.position;
  return html`<section class="happened ${hiddenClass}" part="what-happened" aria-labelledby="happened-title">
    <h3 id="happened-title">${page.whatHappened}</h3>
    <div class="log">${guard([shown.log, isAtEvent, inView], () => lines(shown, inView, send))}</div>
  </section>`;
}

function lines({ log: all, position }: Shown, inView: string, send: Send): TemplateResult {
  if (all.length === 0) return html`<p class="quiet">${page.nothingYet}</p>`;
  const markedTerms = new Set<Entry>();
  const one = (line: LogLine) => html`<li class=${line.lastPosition === position ? 'newest' : ''}>
    <button type="button" class="plain at" title=${page.goToEvent} @click=${() => send({ want: 'go', position: line.position, time: line.time })}>${clock(line.time)}</button>
    <span>${withTerms(say(line.message), markedTerms)}${ruleSign(line.rule, send)}${
      line.refused ? whyRefused(line.position, send) : ''
    }${line.partition === null || line.partition === inView ? '' : html` <code>${line.partition}</code>`}</span>
  </li>`;
  return html`<ol class="log-lines">${all.map(one)}</ol>`;
}

function ruleSign(name: string, send: Send): TemplateResult {
  return html`<button type="button" class="plain rule-sign" aria-haspopup="dialog" aria-label=${ruleWords.open} title=${ruleWords.open}
    @click=${(event: Event) => send({ want: 'rule', rule: { name, at: placeOf(event) } })}>§</button>`;
}

function whyRefused(position: number, send: Send): TemplateResult {
  const ask = () => send({ want: 'ask', question: { kind: 'refusal', position } });
  return html`<button type="button" class="plain ask-here" aria-label=${page.whyRefused} @click=${ask}>${page.tabs.why}?</button>`;
}
