// Beside the grid: what was read and guessed, the partitions that an answer is about, and the steps with their commands.

import { live } from 'lit/directives/live.js';
import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { Finding, Note } from '../engine/plan';
import { download } from '../panel/download';
import { clusterWords as words } from '../text/cluster';
import { button, command } from './controls';
import type { Inquiry, Result } from './inquiry';

/** Partitions of a finding that are named before the rest is folded. */
const NAMED = 6;

export function details(inquiry: Inquiry, { overview, answer, answerText }: Result): TemplateResult {
  return html`<div class="details">
    ${notes(inquiry, overview.notes)}
    <dl class="findings">${answer.findings.map(finding)}</dl>
    <div class="row steps-title">
      <h3>${answer.steps.length === 0 ? answer.verdict : words.whatToDo}</h3>
      ${button(words.save, () => download(words.fileName, answerText, 'text/plain'), { look: 'link' })}
    </div>
    <ol class="steps">
      ${answer.steps.map((step) => html`<li>${step.text} ${step.command === null ? nothing : command(step.command)}</li>`)}
    </ol>
  </div>`;
}

function notes(inquiry: Inquiry, all: Note[]): TemplateResult {
  const doubts = Object.entries(words.doubts).flatMap(([kind, word]) => {
    const { length } = all.filter((note) => note.kind === kind);
    return length === 0 ? [] : `${length} ${word}`;
  });
  const toggle = (event: Event) => {
    event.preventDefault();
    inquiry.set({ notesOpen: !inquiry.state.notesOpen });
  };
  return html`<details class="notes" .open=${live(inquiry.state.notesOpen)}>
    <summary @click=${toggle}><strong>${words.whatWasRead}</strong> <span class="warning">${doubts.join(', ')}</span></summary>
    ${all.map(({ kind, text }) => html`<p><strong class=${kind in words.doubts ? 'warning' : 'quiet'}>${kind}:</strong> ${text}</p>`)}
  </details>`;
}

function finding({ label, tone, partitions }: Finding): TemplateResult {
  const rest = partitions.slice(NAMED);
  return html`<dt class=${tone === 'good' ? nothing : tone}>${label}</dt>
    <dd>
      ${partitions.slice(0, NAMED).join(', ')}
      ${rest.length === 0 ? nothing : html`<details><summary>${words.more(rest.length)}</summary>${rest.join(', ')}</details>`}
    </dd>`;
}
