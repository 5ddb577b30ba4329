// The event log. The newest events are emphasised. Events of other partitions carry their name.

import { guard } from 'lit/directives/guard.js';
import { html, type TemplateResult } from 'lit/html.js';
import type { LogLine } from '../engine/explain';
import type { Send } from '../model/intent';
import { partitionInView } from '../model/question';
import type { ShownRun, State } from '../model/state';
import type { Entry } from '../text/glossary';
import { say } from '../text/messages';
import { pageWords } from '../text/page';
import { formatSeconds } from '../text/quantity';
import { ruleWords } from '../text/rule';
import { controlRect } from './controls';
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
    <h3 id="happened-title">${pageWords.whatHappened}</h3>
    <div class="log">${guard([shown.log, isAtEvent, inView], () => lines(shown, inView, send))}</div>
  </section>`;
}

function lines({ log: all, position }: ShownRun, inView: string, send: Send): TemplateResult {
  if (all.length === 0) return html`<p class="quiet">${pageWords.noEventsYet}</p>`;
  const markedTerms = new Set<Entry>();
  const one = (line: LogLine) => html`<li class=${line.lastPosition === position ? 'newest' : ''}>
    <button type="button" class="plain at" title=${pageWords.goToEvent} @click=${() => send({ kind: 'go', position: line.position, time: line.time })}>${formatSeconds(line.time)}</button>
    <span>${withTerms(say(line.message), markedTerms)}${ruleSign(line.rule, send)}${
      line.refused ? whyRefused(line.position, send) : ''
    }${line.partition === null || line.partition === inView ? '' : html` <code>${line.partition}</code>`}</span>
  </li>`;
  return html`<ol class="log-lines">${all.map(one)}</ol>`;
}

function ruleSign(name: string, send: Send): TemplateResult {
  return html`<button type="button" class="plain rule-sign" aria-haspopup="dialog" aria-label=${ruleWords.buttonLabel} title=${ruleWords.buttonLabel}
    @click=${(event: Event) => send({ kind: 'rule', rule: { name, at: controlRect(event) } })}>§</button>`;
}

function whyRefused(position: number, send: Send): TemplateResult {
  const ask = () => send({ kind: 'ask', question: { kind: 'refusal', position } });
  return html`<button type="button" class="plain ask-here" aria-label=${pageWords.whyRefused} @click=${ask}>${pageWords.tabs.why}?</button>`;
}
