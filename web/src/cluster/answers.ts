// The results view: the answer as a headline, the question buttons, the recommended steps and the replica grid.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { Fault, Question } from '../engine/plan';
import { clusterWords as words } from '../text/cluster';
import { pageWords } from '../text/page';
import { button, errorNote } from './controls';
import { details } from './details';
import { grid } from './grid';
import { lagTable } from './lag';
import type { ClusterModel, Result } from './model';

/** With `share`, the Share dialog opens too. A result's `setup` is story text for its cluster; `play` is appended to it. */
type OpenOnStage = (story: string, share: boolean) => void;

export function answers(
  model: ClusterModel,
  result: Result,
  openOnStage: OpenOnStage,
  findLoss: () => void,
): TemplateResult {
  const { answer, setup, play } = result;
  const { error, builderOpen } = model.state;
  return html`<div class="headline">
      <div aria-live="polite">
        <h2 tabindex="-1">${answer.question} <span class=${answer.tone}>${answer.verdict}</span></h2>
        <p class="reason">${answer.reason}</p>
      </div>
      <div class="ways">
      ${button(play === '' ? words.openOnStage : words.play, () => openOnStage(setup + play, false), { variant: 'primary' })}
      ${faults(model, result)}
      </div>
    </div>
    ${errorNote(builderOpen ? null : error)}
    <div class="row questions" role="group" aria-label=${words.questions}>${questions(model, result)} ${button(pageWords.findLoss, findLoss)}</div>
    ${clusterSummary(model, result, openOnStage)}
    <div class="body">${details(model, result)} ${result.question.kind === 'lag' ? lagTable(model, result, result.question.group) : grid(model, result)}</div>`;
}

/** A summary of the pasted cluster, with links to change, open and share it. */
function clusterSummary(
  model: ClusterModel,
  { overview, input, setup, play, question }: Result,
  openOnStage: OpenOnStage,
): TemplateResult {
  const { undoStack, hasReplaced } = model.state;
  const link = (text: string, onClick: () => void) => button(text, onClick, { variant: 'link' });
  const minIsr = (value: number) =>
    button(String(value), () => model.choose(() => ({ minIsr: value })), {
      pressed: input.choices.minIsr === value,
      label: `${words.minIsr}=${value}`,
    });
  return html`<div class="row source">
      <p class="quiet"><strong>${overview.summary}.</strong> ${words.privacyNote}</p>
      ${link(words.changePaste, () => model.editPaste())}
      ${link(words.editCluster, () => model.set({ builderOpen: true }))}
      ${play === '' ? nothing : link(words.openOnStage, () => openOnStage(setup, false))}
      ${link(words.share, () => openOnStage(setup, true))}
      ${undoStack.length === 0 ? nothing : link(words.undo, () => model.undo())}
    </div>
    <div class="row notices">
      ${overview.minIsrUnknown && question.kind !== 'lag' ? html`<p class="row"><span class="warning">${words.minIsrMissing}</span> <span class="row">${[1, 2, 3].map(minIsr)}</span></p>` : nothing}
      ${hasReplaced ? html`<p class="row">${words.clusterReplaced} ${link(words.addInstead, () => model.addToPrevious())}</p>` : nothing}
    </div>`;
}

function questions(model: ClusterModel, { overview, question }: Result): TemplateResult {
  const questionButton = (text: string, kind: Exclude<Question['kind'], 'what-if' | 'lag'>) =>
    button(text, () => model.ask({ kind }), { pressed: question.kind === kind });
  const rackFailureButton = (target: string) =>
    button(words.rackFails(target), () => model.ask({ kind: 'what-if', target, fault: 'crash' }), {
      pressed: question.kind === 'what-if' && question.target === target,
    });
  const group = overview.groups[0]?.name;
  return html`${group === undefined ? nothing : button(words.lag.name, () => model.ask({ kind: 'lag', group }), { pressed: question.kind === 'lag' })}
    ${questionButton(words.health, 'health')} ${questionButton(words.weakSpots, 'weak-spots')}
    ${questionButton(words.rollingRestart, 'rolling-restart')}
    ${overview.controllers.length > 0 ? questionButton(words.controllers, 'controllers') : nothing}
    ${overview.hasReassignment ? questionButton(words.reassignment, 'reassignment') : nothing} ${overview.racks.map(rackFailureButton)}`;
}

/** The fault buttons for the selected broker or rack. If it is down, it can only be started or be gone for good. */
function faults(model: ClusterModel, { overview, question }: Result): TemplateResult | typeof nothing {
  if (question.kind !== 'what-if') return nothing;
  const { target } = question;
  const isRunning = overview.brokers.some(({ broker }) => !broker.down && [broker.id, broker.rack].includes(target));
  const choice = (fault: Fault, text = words.faults[fault]) =>
    button(text, () => model.ask({ ...question, fault }), { pressed: question.fault === fault });
  return html`<span class="row faults" role="group" aria-label=${typeof target === 'number' ? words.broker(target) : words.rack(target)}>
    ${isRunning ? [choice('stop'), choice('crash')] : choice('stop', words.start)} ${choice('gone')}
  </span>`;
}
