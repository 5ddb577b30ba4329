// The details of an answer: the steps with their commands, the affected partitions, and the notes on what was read and guessed.

import { live } from 'lit/directives/live.js';
import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { Choices, Finding, Note } from '../engine/plan';
import { saveFile } from '../panel/download';
import { clusterWords as words } from '../text/cluster';
import { button, command } from './controls';
import type { ClusterModel, Result } from './model';

/** How many partitions a finding lists while it is collapsed. */
const COLLAPSED_PARTITIONS = 6;
/** How many partitions it lists when expanded. The downloadable text lists them all. */
const EXPANDED_PARTITIONS = 200;

export function details(
  model: ClusterModel,
  { overview, answer, text, copies: copiesData, input }: Result,
): TemplateResult {
  const harmful = answer.findings.filter(({ tone }) => tone !== 'good');
  const harmless = answer.findings.filter(({ tone }) => tone === 'good');
  return html`<div class="details">
    <div class="row steps-title">
      <h3>${answer.steps.length > 0 ? words.whatToDo : answer.outcome === 'ok' ? words.nothingToDo : words.noSteps}</h3>
      ${button(words.saveAsText, () => saveFile(words.fileName, text, 'text/plain'), { variant: 'link' })}
    </div>
    ${copiesData ? rates(model, input.choices) : nothing}
    <ol class="steps">
      ${answer.steps.map((step) => html`<li class=${step.loses.length > 0 ? 'loses' : nothing}>${step.text} ${step.command === null ? nothing : command(step.command)}</li>`)}
    </ol>
    ${findings(harmful)} ${notes(model, overview.notes)} ${findings(harmless)}
  </div>`;
}

/** Fields for the rates that decide how long copying takes. The planner parses what is typed. */
function rates(model: ClusterModel, choices: Choices): TemplateResult {
  const field = (name: keyof typeof words.rates) => html`<label><span class="quiet">${words.rates[name].label}</span>
    <input spellcheck="false" autocapitalize="off" placeholder=${words.rates[name].example} .value=${choices[name]}
      @change=${({ target }: Event) => model.choose(() => ({ [name]: (target as HTMLInputElement).value }))} /></label>`;
  return html`<div class="rates">${field('bandwidth')} ${field('writeRate')} ${field('throttle')}</div>`;
}

function findings(all: Finding[]): TemplateResult | typeof nothing {
  return all.length === 0 ? nothing : html`<dl class="findings">${all.map(finding)}</dl>`;
}

function notes(model: ClusterModel, all: Note[]): TemplateResult {
  const doubts = Object.entries(words.noteWarnings).flatMap(([kind, word]) => {
    const { length } = all.filter((note) => note.kind === kind);
    return length === 0 ? [] : `${length} ${word}`;
  });
  const toggle = (event: Event) => {
    event.preventDefault();
    model.set({ notesOpen: !model.state.notesOpen });
  };
  return html`<details class="notes" .open=${live(model.state.notesOpen)}>
    <summary @click=${toggle}><strong>${words.whatWasRead}</strong> <span class="warning">${doubts.join(', ')}</span></summary>
    ${all.map(({ kind, text }) => html`<p><strong class=${kind in words.noteWarnings ? 'warning' : 'quiet'}>${kind}:</strong> ${text}</p>`)}
  </details>`;
}

function finding({ label, tone, partitions }: Finding): TemplateResult {
  const rest = partitions.slice(COLLAPSED_PARTITIONS, EXPANDED_PARTITIONS);
  const truncationNote = partitions.length > EXPANDED_PARTITIONS ? ` ${words.restInSavedText}` : '';
  return html`<dt class=${tone === 'good' ? nothing : tone}>${label}</dt>
    <dd>
      ${partitions.slice(0, COLLAPSED_PARTITIONS).join(', ')}
      ${rest.length === 0 ? nothing : html`<details><summary>${words.morePartitions(partitions.length - COLLAPSED_PARTITIONS)}</summary>${rest.join(', ')}${truncationNote}</details>`}
    </dd>`;
}
