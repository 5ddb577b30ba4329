// The Events tab: the log of what has happened. The newest events are emphasised, and an event of another partition
// than the one in view carries that partition's name. A glossary term opens its definition only where it first occurs.

import { guard } from 'lit/directives/guard.js';
import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { Send } from '../../src/model/store/intent';
import { partitionInView } from '../../src/model/subjects/partition_in_view';
import { controlRect, type StateWithRun } from '../../src/panel/controls';
import { withTerms } from '../../src/panel/terms';
import type { Term } from '../../src/text/glossary';
import { inspectLabels } from '../../src/text/labels/inspect';
import { formatSeconds } from '../../src/text/quantity';
import type { Words } from '../../src/text/words';
import type { LogLine } from '../../types/explain';
import { tabVisibilityClass } from './tab_parts';

export function eventLog(state: StateWithRun, log: readonly LogLine[], send: Send): TemplateResult {
  const { words, shownRun } = state;
  const currentPartition = partitionInView(shownRun.board, state.selected, state.openPartition, shownRun.focus)?.name;
  const isAtNewestEvent = log.at(-1)?.lastPosition === shownRun.position;
  const drawLines = () => logLines(words, log, shownRun.position, currentPartition, send);
  return html`<section class="happened ${tabVisibilityClass(state, 'happened')}" part="what-happened"
    aria-labelledby="happened-title">
    <h3 id="happened-title">${inspectLabels(words).eventsTitle}</h3>
    <div class="log">
      ${guard([log, isAtNewestEvent, currentPartition], drawLines)}
    </div>
  </section>`;
}

function logLines(
  words: Words,
  log: readonly LogLine[],
  shownPosition: number,
  currentPartition: string | undefined,
  send: Send,
): TemplateResult {
  const labels = inspectLabels(words);
  if (log.length === 0) return html`<p class="quiet">${labels.empty}</p>`;
  const markedTerms = new Set<Term>();
  const lineItem = ({ position, lastPosition, time, message, rule, refused, partition }: LogLine) => {
    const ruleButton = html`<button type="button" class="plain rule-sign" aria-haspopup="dialog"
      aria-label=${labels.showRule} title=${labels.showRule}
      @click=${(event: Event) => send({ kind: 'rule', rule: { name: rule, at: controlRect(event) } })}>§</button>`;
    const whyButton = html`<button type="button" class="plain ask-here" aria-label=${labels.whyRefused}
      @click=${() => send({ kind: 'ask', question: { kind: 'refusal', position } })}
      >${inspectLabels(words).tabs.why}?</button>`;
    const isOfOtherPartition = partition !== null && partition !== currentPartition;
    const partitionName = isOfOtherPartition ? html` <code>${partition}</code>` : nothing;
    const sentence = withTerms(words, words.say(message), markedTerms);
    return html`<li class=${lastPosition === shownPosition ? 'newest' : ''}>
      <button type="button" class="plain at" title=${labels.goToEvent}
        @click=${() => send({ kind: 'go', position, time })}>${formatSeconds(time)}</button>
      <span>${sentence}${ruleButton}${refused ? whyButton : nothing}${partitionName}</span>
    </li>`;
  };
  return html`<ol class="log-lines">${log.map(lineItem)}</ol>`;
}
