// The commands that were entered with their output, and below them the consumers that still run.

import { guard } from 'lit/directives/guard.js';
import { repeat } from 'lit/directives/repeat.js';
import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { ConsoleJob } from '../engine/view';
import { explainedOutput } from '../panel/console';
import { terminalWords as words } from '../text/terminal';
import type { Entry, Terminal } from './terminal';

/** Only this many last lines of an output are shown. Pipes and files get all lines. */
const SHOWN_LINES = 400;

export function transcript(terminal: Terminal, stop: (job: ConsoleJob) => void): TemplateResult {
  const { jobs, entries } = terminal;
  const foreground = jobs.findLast(({ takesInput }) => takesInput);
  const background = jobs.filter((job) => job !== foreground);
  const listed = entries.filter(({ id }) => !background.some(({ entry }) => entry === id));
  const item = (entry: Entry, at: number) => {
    const isUndone = entry.act !== undefined && !terminal.isInEffect(entry.act);
    const isLast = at === listed.length - 1;
    const status = isUndone ? words.notInEffect : entry.failed ? words.failed : '';
    // Only the latest output explains its fields: each of them is a tab stop.
    return html`<div class="typed ${isUndone ? 'undone' : entry.failed ? 'failed' : ''}">
      <p class="typed-head"><b>${entry.command}</b> <span class="typed-status">${status}</span></p>
      ${guard([entry.output.length, isLast], () => output(entry, isLast ? terminal : null))}
      ${entry.id === foreground?.entry ? lastLines(foreground.output, terminal) : nothing}
    </div>`;
  };
  const running = (job: ConsoleJob) => html`<div class="job">
    <p class="typed-head"><b>${job.command}</b></p>
    <button type="button" class="quiet-button" @click=${() => stop(job)}>${words.stop}</button>
    <div class="scrollback" role="group" tabindex="0" aria-label=${words.runningOutput(job.command)}>
      <div>
        ${entries.filter(({ id }) => id === job.entry).map((entry) => output(entry, null))}
        ${job.output === '' ? note(words.waitingForRecords) : lastLines(job.output, null)}
      </div>
    </div>
  </div>`;
  return html`<div class="transcript scrollback" role="log" tabindex="0" aria-label=${words.transcript}>
      <div>${repeat(listed, (entry) => entry, item)}</div>
    </div>
    ${background.map(running)}`;
}

/** Without an `annotator`, the fields of the output are not explained. */
function output(entry: Entry, annotator: Terminal | null): TemplateResult[] {
  return entry.output.map(({ kind, text }) =>
    kind === 'note' ? note(text) : lastLines(text, kind === 'output' ? annotator : null),
  );
}

function lastLines(text: string, annotator: Terminal | null): TemplateResult {
  const lines = text === '' ? [] : text.replace(/\n$/, '').split('\n');
  const shown = [...lines.slice(-SHOWN_LINES), ''].join('\n');
  return html`<pre>${annotator === null ? shown : explainedOutput(annotator.annotate(shown))}</pre>
    ${lines.length > SHOWN_LINES ? note(words.earlierLines(lines.length - SHOWN_LINES)) : nothing}`;
}

function note(text: string): TemplateResult {
  return html`<p class="typed-note">${text}</p>`;
}
