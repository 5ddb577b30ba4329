// The details of an answer: the steps with their commands, the affected partitions, and the notes on what was read and guessed.

import { live } from 'lit/directives/live.js';
import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { Finding, Note } from '../engine/plan';
import { download } from '../panel/download';
import { clusterWords as words } from '../text/cluster';
import { button, command } from './controls';
import type { ClusterModel, Result } from './model';

/** How many partitions a finding lists while it is collapsed. */
const COLLAPSED_PARTITIONS = 6;
/** How many it lists when expanded. The saved text has all. */
const EXPANDED_PARTITIONS = 200;

export function details(model: ClusterModel, { overview, answer, text }: Result): TemplateResult {
  const harmful = answer.findings.filter(({ tone }) => tone !== 'good');
  const harmless = answer.findings.filter(({ tone }) => tone === 'good');
  return html`<div class="details">
    <div class="row steps-title">
      <h3>${answer.steps.length > 0 ? words.whatToDo : answer.outcome === 'ok' ? words.nothingToDo : words.noSteps}</h3>
      ${button(words.save, () => download(words.fileName, text, 'text/plain'), { variant: 'link' })}
    </div>
    <ol class="steps">
      ${answer.steps.map((step) => html`<li class=${step.loses.length > 0 ? 'loses' : nothing}>${step.text} ${step.command === null ? nothing : command(step.command)}</li>`)}
    </ol>
    ${findings(harmful)} ${notes(model, overview.notes)} ${findings(harmless)}
  </div>`;
}

function findings(all: Finding[]): TemplateResult | typeof nothing {
  return all.length === 0 ? nothing : html`<dl class="findings">${all.map(finding)}</dl>`;
}

function notes(model: ClusterModel, all: Note[]): TemplateResult {
  const doubts = Object.entries(words.doubts).flatMap(([kind, word]) => {
    const { length } = all.filter((note) => note.kind === kind);
    return length === 0 ? [] : `${length} ${word}`;
  });
  const toggle = (event: Event) => {
    event.preventDefault();
    model.set({ notesOpen: !model.state.notesOpen });
  };
  return html`<details class="notes" .open=${live(model.state.notesOpen)}>
    <summary @click=${toggle}><strong>${words.whatWasRead}</strong> <span class="warning">${doubts.join(', ')}</span></summary>
    ${all.map(({ kind, text }) => html`<p><strong class=${kind in words.doubts ? 'warning' : 'quiet'}>${kind}:</strong> ${text}</p>`)}
  </details>`;
}

function finding({ label, tone, partitions }: Finding): TemplateResult {
  const rest = partitions.slice(COLLAPSED_PARTITIONS, EXPANDED_PARTITIONS);
  const cut = partitions.length > EXPANDED_PARTITIONS ? ` ${words.restInText}` : '';
  return html`<dt class=${tone === 'good' ? nothing : tone}>${label}</dt>
    <dd>
      ${partitions.slice(0, COLLAPSED_PARTITIONS).join(', ')}
      ${rest.length === 0 ? nothing : html`<details><summary>${words.more(partitions.length - COLLAPSED_PARTITIONS)}</summary>${rest.join(', ')}${cut}</details>`}
    </dd>`;
}
