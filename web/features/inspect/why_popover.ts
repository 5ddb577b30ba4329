// The answer to a *Why* link on the stage. It lies above the page, so that asking moves nothing.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { Send } from '../../src/model/store/intent';
import type { State } from '../../src/model/store/state';
import { button, whenChanged } from '../../src/panel/controls';
import { closeButton, openPopoverAt } from '../../src/panel/widgets';
import { inspectLabels } from '../../src/text/labels/inspect';
import { placeBesideBrokers } from './beside_brokers';
import type { Explanation } from './dock_state';
import { answerContent } from './why';

/**
 * The presses that have opened the popover. Its `toggle` event comes a task after Escape has closed it, and a new
 * answer in between must not open it again.
 */
const answered = new WeakSet<object>();

export function whyPopover(
  { words, answerAt, userQuestion }: State,
  explanation: Explanation,
  send: Send,
): TemplateResult {
  const labels = inspectLabels(words);
  const { answer, fix } = explanation;
  const question = answerAt && userQuestion;
  const close = () => send({ kind: 'close-answer' });
  // After a fix has been tried, the stage shows what happens next.
  const sendAndClose: Send = (intent) => {
    close();
    send(intent);
  };
  const follow = (popover: HTMLElement) => {
    if (answerAt === null || question === null) popover.togglePopover(false);
    else {
      if (!answered.has(answerAt)) openPopoverAt(popover, answerAt);
      answered.add(answerAt);
      if (popover.matches(':popover-open')) placeBesideBrokers(popover, answerAt);
    }
  };
  // Another link may have opened it again by the time that it reports having closed.
  const onToggle = ({ target }: Event) => (target as Element).matches(':popover-open') || close();
  const title = words.say(answer?.title ?? labels.tabs.why);
  const content =
    question &&
    html`<div class="rule-head"><strong>${title}</strong>${closeButton(words, close)}</div>
      <div class="why-answer">${answerContent(words, explanation, sendAndClose)}</div>
      ${button(labels.openWhyTab, () => send({ kind: 'ask', question }), 'plain ask')}`;
  return html`<div class="definition why-popover" popover role="dialog" aria-label=${question ? title : nothing}
    @toggle=${onToggle} ${whenChanged([answerAt, question, question && title, question && fix], follow)}>
    ${content ?? nothing}
  </div>`;
}
