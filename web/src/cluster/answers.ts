// A cluster that was read: the answer as the headline, the questions, what to do, and the grid.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { Fault, Question } from '../engine/plan';
import { clusterWords as words } from '../text/cluster';
import { frameWords } from '../text/frame';
import { button, errorNote } from './controls';
import { details } from './details';
import { grid } from './grid';
import type { Inquiry, Result } from './inquiry';
import { lagTable } from './lag';

type ToStage = (story: string, share: boolean) => void;

export function answers(inquiry: Inquiry, result: Result, toStage: ToStage, findLoss: () => void): TemplateResult {
  const { answer, setup, play } = result;
  const { error, builderOpen } = inquiry.state;
  return html`<div class="headline">
      <div aria-live="polite">
        <h2 tabindex="-1">${answer.question} <span class=${answer.tone}>${answer.verdict}</span></h2>
        <p class="reason">${answer.reason}</p>
      </div>
      <div class="ways">
      ${button(play === '' ? words.openOnStage : words.play, () => toStage(setup + play, false), { look: 'primary' })}
      ${faults(inquiry, result)}
      </div>
    </div>
    ${errorNote(builderOpen ? null : error)}
    <div class="row questions" role="group" aria-label=${words.questions}>${questions(inquiry, result)} ${button(frameWords.findLoss, findLoss)}</div>
    ${source(inquiry, result, toStage)}
    <div class="body">${details(inquiry, result)} ${result.question.kind === 'lag' ? lagTable(inquiry, result, result.question.group) : grid(inquiry, result)}</div>`;
}

/** What the answers rest on, and the ways to change it. */
function source(
  inquiry: Inquiry,
  { overview, input, setup, play, question }: Result,
  toStage: ToStage,
): TemplateResult {
  const { past, hasReplaced } = inquiry.state;
  const link = (text: string, press: () => void) => button(text, press, { look: 'link' });
  const minIsr = (value: number) =>
    button(String(value), () => inquiry.choose(() => ({ minIsr: value })), {
      pressed: input.choices.minIsr === value,
      label: `${words.minIsr}=${value}`,
    });
  return html`<div class="row source">
      <p class="quiet"><strong>${overview.summary}.</strong> ${words.staysHere}</p>
      ${link(words.changePaste, () => inquiry.editPaste())}
      ${link(words.edit, () => inquiry.set({ builderOpen: true }))}
      ${play === '' ? nothing : link(words.openOnStage, () => toStage(setup, false))}
      ${link(words.share, () => toStage(setup, true))}
      ${past.length === 0 ? nothing : link(words.undo, () => inquiry.undo())}
    </div>
    <div class="row notices">
      ${overview.minIsrUnknown && question.kind !== 'lag' ? html`<p class="row"><span class="warning">${words.minIsrMissing}</span> <span class="row">${[1, 2, 3].map(minIsr)}</span></p>` : nothing}
      ${hasReplaced ? html`<p class="row">${words.replaced} ${link(words.addInstead, () => inquiry.addToPrevious())}</p>` : nothing}
    </div>`;
}

function questions(inquiry: Inquiry, { overview, question }: Result): TemplateResult {
  const general = (text: string, kind: Exclude<Question['kind'], 'what-if' | 'lag'>) =>
    button(text, () => inquiry.ask({ kind }), { pressed: question.kind === kind });
  const ofRack = (target: string) =>
    button(words.rackFails(target), () => inquiry.ask({ kind: 'what-if', target, fault: 'crash' }), {
      pressed: question.kind === 'what-if' && question.target === target,
    });
  const group = overview.groups[0]?.name;
  return html`${group === undefined ? nothing : button(words.lag.name, () => inquiry.ask({ kind: 'lag', group }), { pressed: question.kind === 'lag' })}
    ${general(words.health, 'health')} ${general(words.weakSpots, 'weak-spots')}
    ${general(words.rollingRestart, 'rolling-restart')}
    ${overview.controllers.length > 0 ? general(words.controllers, 'controllers') : nothing}
    ${overview.hasReassignment ? general(words.reassignment, 'reassignment') : nothing} ${overview.racks.map(ofRack)}`;
}

/** The ways in which the chosen broker or rack can go. One that is down can only start, or stay away. */
function faults(inquiry: Inquiry, { overview, question }: Result): TemplateResult | typeof nothing {
  if (question.kind !== 'what-if') return nothing;
  const { target } = question;
  const runs = overview.brokers.some(({ broker }) => !broker.down && [broker.id, broker.rack].includes(target));
  const choice = (fault: Fault, text = words.faults[fault]) =>
    button(text, () => inquiry.ask({ ...question, fault }), { pressed: question.fault === fault });
  return html`<span class="row faults" role="group" aria-label=${typeof target === 'number' ? words.broker(target) : words.rack(target)}>
    ${runs ? [choice('stop'), choice('crash')] : choice('stop', words.start)} ${choice('gone')}
  </span>`;
}
