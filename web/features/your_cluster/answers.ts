// The results on the page "Your cluster": the answer as a headline, the question buttons, the recommended steps and the
// grid of replicas. All come from one `Analysis` of a pasted cluster. It includes two story texts that the stage can
// play: `setup` builds that cluster, and `play`, which may be empty, demonstrates the answer. A `tone` is a CSS class
// that says how bad something is.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import { dropDown } from '../../src/panel/widgets';
import { pageLabels } from '../../src/text/labels/page';
import { yourClusterLabels } from '../../src/text/labels/your_cluster';
import type { Words } from '../../src/text/words';
import type { Answer, Fault, Note, Question } from '../../types/plan';
import { KAFKA_VERSIONS } from '../shared/software';
import { button, errorNote, linkButton } from './controls';
import { answerDetails } from './details';
import { factTable } from './facts';
import { replicaGrid } from './grid';
import { lagTable } from './lag';
import type { Analysis, ClusterModel } from './model';
import { type ClusterNode, idsOf, nodesOf } from './target';

export interface PageActions {
  /** With `thenShare`, the Share dialog opens too. */
  openOnStage(story: string, options?: { thenShare: boolean }): void;
  /** Opens the search for the fewest faults that lose a record. */
  findLoss(): void;
}

export function analysisView(
  words: Words,
  model: ClusterModel,
  analysis: Analysis,
  actions: PageActions,
): TemplateResult {
  const labels = yourClusterLabels(words);
  const { answer, setup, play } = analysis;
  const { error, builderOpen } = model.state;
  return html`${warningList(words, analysis.overview.warnings)}
    <div class="headline">
      <div aria-live="polite">
        <h2 tabindex="-1">${answer.question} <span class=${answer.tone}>${answer.verdict}</span></h2>
        ${reasonView(answer)}
      </div>
      <div class="actions">
      ${button(play === '' ? labels.openOnStage : labels.play, () => actions.openOnStage(setup + play), {
        variant: 'primary',
      })}
      ${faultButtons(words, model, analysis)}
      </div>
    </div>
    ${factTable(words, model, analysis)}
    ${errorNote(builderOpen ? null : error)}
    <div class="row questions" role="group" aria-label=${labels.questions}>
      ${questionButtons(words, model, analysis)} ${button(pageLabels(words).findLoss, actions.findLoss)}
    </div>
    ${clusterSummary(words, model, analysis, actions)}
    <div class="body">
      ${answerDetails(words, model, analysis)}
      ${
        analysis.question.kind === 'lag'
          ? lagTable(words, model, analysis, analysis.question.group)
          : replicaGrid(words, model, analysis)
      }
    </div>`;
}

/** Weak spots are a list. What they depend on comes before it, and any other context after it. */
function reasonView({ outcome, context, weakSpots }: Answer): unknown {
  if (weakSpots.length === 0) return html`<p class="subtitle">${context}</p>`;
  const list = html`<ol class="weak-spots">
    ${weakSpots.map(({ problem, change }) => html`<li><p>${problem}</p><p class="muted">${change}</p></li>`)}</ol>`;
  if (context === '') return list;
  return outcome === 'unknown'
    ? html`<p class="subtitle">${context}</p>${list}`
    : html`${list}<p class="muted">${context}</p>`;
}

/** The parts of the paste that were skipped or do not fit. They come before the verdict, which they may overturn. */
function warningList(words: Words, warnings: Note[]): TemplateResult | typeof nothing {
  if (warnings.length === 0) return nothing;
  return html`<div class="paste-warnings" role="group" tabindex="0" aria-label=${yourClusterLabels(words).warnings}>
    ${warnings.map(({ kind, text }) => html`<p><strong class="warning">${kind}:</strong> ${text}</p>`)}
  </div>`;
}

/** A summary of the pasted cluster, with links to change, open and share it. */
function clusterSummary(
  words: Words,
  model: ClusterModel,
  analysis: Analysis,
  { openOnStage }: PageActions,
): TemplateResult {
  const labels = yourClusterLabels(words);
  const { overview, input, setup, play, question } = analysis;
  const { undoStack, hasReplaced, pendingInput } = model.state;
  // The list shows a choice while it is tried, and goes back if the planner rejects it.
  const { kafka = overview.kafka } = pendingInput?.choices ?? {};
  const minIsrButton = (value: number) =>
    button(String(value), () => model.changeChoices(() => ({ minIsr: value })), {
      pressed: input.choices.minIsr === value,
      label: `${'min.insync.replicas'}=${value}`,
    });
  return html`<div class="row source">
      <p class="muted"><strong>${overview.summary}.</strong> ${labels.privacyNote}</p>
      ${dropDown(labels.kafkaVersion, KAFKA_VERSIONS, kafka, (kafka) => model.changeChoices(() => ({ kafka })))}
      ${linkButton(labels.changePaste, () => model.editPaste())}
      ${linkButton(labels.editCluster, () => model.set({ builderOpen: true }))}
      ${play === '' ? nothing : linkButton(labels.openOnStage, () => openOnStage(setup))}
      ${linkButton(labels.share, () => openOnStage(setup, { thenShare: true }))}
      ${undoStack.length === 0 ? nothing : linkButton(labels.undo, () => model.undo())}
    </div>
    <div class="row notices">
      ${
        overview.minIsrUnknown && question.kind !== 'lag'
          ? html`<p class="row"><span class="warning">${labels.minIsrMissing}</span>
            <span class="row">${[1, 2, 3].map(minIsrButton)}</span></p>`
          : nothing
      }
      ${
        hasReplaced
          ? html`<p class="row">${labels.clusterReplaced}
            ${linkButton(labels.addInstead, () => model.addToPrevious())}</p>`
          : nothing
      }
    </div>`;
}

function questionButtons(words: Words, model: ClusterModel, { overview, question }: Analysis): TemplateResult {
  const labels = yourClusterLabels(words);
  const questionButton = (text: string, kind: Exclude<Question['kind'], 'what-if' | 'lag'>) =>
    button(text, () => model.ask({ kind }), { pressed: question.kind === kind });
  const rackFailureButton = (target: string) =>
    button(labels.rackFails({ rack: target }), () => model.ask({ kind: 'what-if', target, fault: 'crash' }), {
      pressed: question.kind === 'what-if' && question.target === target,
    });
  const firstGroup = overview.groups[0]?.name;
  const lagButton =
    firstGroup === undefined
      ? nothing
      : button(labels.lagName, () => model.ask({ kind: 'lag', group: firstGroup }), {
          pressed: question.kind === 'lag',
        });
  return html`${lagButton}
    ${questionButton(labels.health, 'health')} ${questionButton(labels.weakSpots, 'weak-spots')}
    ${questionButton(labels.rollingRestart, 'rolling-restart')}
    ${overview.controllers.length > 0 ? questionButton(labels.controllers, 'controllers') : nothing}
    ${overview.hasReassignment ? questionButton(labels.reassignment, 'reassignment') : nothing}
    ${overview.racks.map(rackFailureButton)}`;
}

const nodeName = (words: Words, { id, isBroker }: ClusterNode) =>
  isBroker ? yourClusterLabels(words).broker({ id }) : yourClusterLabels(words).controller({ id });

/**
 * Buttons that ask what a fault of the question's target does, and a list that adds a node to the target. `stop` is a
 * restart, or a start if it is down.
 */
function faultButtons(
  words: Words,
  model: ClusterModel,
  { overview, question }: Analysis,
): TemplateResult | typeof nothing {
  const labels = yourClusterLabels(words);
  if (question.kind !== 'what-if') return nothing;
  const { target } = question;
  const ids = idsOf(target, overview);
  const chosen = nodesOf(overview).filter(({ id }) => ids.includes(id));
  const others = nodesOf(overview).filter(({ id }) => !ids.includes(id));
  const isRunning = chosen.some(({ isDown }) => !isDown);
  const faultButton = (fault: Fault, text = labels.faults[fault]) =>
    button(text, () => model.ask({ ...question, fault }), { pressed: question.fault === fault });
  const addNode = (event: Event) => {
    const list = event.target as HTMLSelectElement;
    model.ask({ ...question, target: [...ids, Number(list.value)] });
    list.selectedIndex = 0;
  };
  const targetName =
    typeof target === 'string' ? labels.rack({ name: target }) : chosen.map((node) => nodeName(words, node)).join(', ');
  return html`<span class="row faults" role="group"
    aria-label=${targetName}>
    ${isRunning ? [faultButton('stop'), faultButton('crash')] : faultButton('stop', labels.start)}
    ${faultButton('gone')}
    <select aria-label=${labels.togetherWith} ?disabled=${others.length === 0} @change=${addNode}>
      <option hidden>${labels.togetherWith}</option>
      ${others.map((node) => html`<option value=${node.id}>${nodeName(words, node)}</option>`)}
    </select>
  </span>`;
}
