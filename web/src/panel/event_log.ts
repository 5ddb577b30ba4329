// The Events tab: the log of what has happened. The newest events are emphasised, and an event of another partition
// than the one in view carries that partition's name. A glossary term opens its definition only where it first occurs.

import { guard } from 'lit/directives/guard.js';
import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { LogLine } from '../engine/explain';
import type { Send } from '../model/store/intent';
import type { ShownRun } from '../model/store/state';
import { partitionInView } from '../model/subjects/question';
import type { Term } from '../text/glossary';
import { dockWords } from '../text/labels/dock';
import { eventLogWords as words } from '../text/labels/event_log';
import { say } from '../text/messages';
import { formatSeconds } from '../text/quantity';
import { controlRect, type StateWithRun, tabVisibilityClass } from './controls';
import { withTerms } from './terms';

export function eventLog(state: StateWithRun, send: Send): TemplateResult {
  const { shownRun } = state;
  const currentPartition = partitionInView(shownRun.board, state.selected, state.openPartition, shownRun.focus)?.name;
  const isAtNewestEvent = shownRun.log.at(-1)?.lastPosition === shownRun.position;
  return html`<section class="happened ${tabVisibilityClass(state, 'happened')}" part="what-happened"
    aria-labelledby="happened-title">
    <h3 id="happened-title">${words.title}</h3>
    <div class="log">
      ${guard([shownRun.log, isAtNewestEvent, currentPartition], () => logLines(shownRun, currentPartition, send))}
    </div>
  </section>`;
}

function logLines(shownRun: ShownRun, currentPartition: string | undefined, send: Send): TemplateResult {
  if (shownRun.log.length === 0) return html`<p class="quiet">${words.empty}</p>`;
  const markedTerms = new Set<Term>();
  const lineItem = ({ position, lastPosition, time, message, rule, refused, partition }: LogLine) => {
    const ruleButton = html`<button type="button" class="plain rule-sign" aria-haspopup="dialog"
      aria-label=${words.showRule} title=${words.showRule}
      @click=${(event: Event) => send({ kind: 'rule', rule: { name: rule, at: controlRect(event) } })}>§</button>`;
    const whyButton = html`<button type="button" class="plain ask-here" aria-label=${words.whyRefused}
      @click=${() => send({ kind: 'ask', question: { kind: 'refusal', position } })}>${dockWords.tabs.why}?</button>`;
    const isOfOtherPartition = partition !== null && partition !== currentPartition;
    const partitionName = isOfOtherPartition ? html` <code>${partition}</code>` : nothing;
    return html`<li class=${lastPosition === shownRun.position ? 'newest' : ''}>
      <button type="button" class="plain at" title=${words.goToEvent}
        @click=${() => send({ kind: 'go', position, time })}>${formatSeconds(time)}</button>
      <span>${withTerms(say(message), markedTerms)}${ruleButton}${refused ? whyButton : nothing}${partitionName}</span>
    </li>`;
  };
  return html`<ol class="log-lines">${shownRun.log.map(lineItem)}</ol>`;
}
