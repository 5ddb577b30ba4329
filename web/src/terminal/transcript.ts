// The commands that were entered with their output, and below them the consumers that still run.

import { guard } from 'lit/directives/guard.js';
import { repeat } from 'lit/directives/repeat.js';
import { html, nothing, type TemplateResult } from 'lit/html.js';
import { explainedOutput } from '../panel/console';
import { terminalWords as words } from '../text/terminal';
import { joinLines, splitLines } from './command';
import type { Entry, RunningJob, Terminal } from './terminal';

/** Of one output; pipes and files get all lines. */
const SHOWN_LINES = 400;

export function transcript(terminal: Terminal, stop: (job: RunningJob) => void): TemplateResult {
  const { entries, jobs, foreground, cluster } = terminal;
  const background = jobs.filter((job) => job !== foreground);
  const listed = entries.filter((entry) => !background.some((job) => job.entry === entry));
  const item = (entry: Entry, at: number) => {
    const isUndone = entry.act !== undefined && !cluster.isInEffect(entry.act);
    const isLast = at === listed.length - 1;
    const status = isUndone ? words.notInEffect : entry.failed ? words.failed : '';
    return html`<div class="typed ${isUndone ? 'undone' : entry.failed ? 'failed' : ''}">
      <p class="typed-head"><b>${entry.command}</b> <span class="typed-status">${status}</span></p>
      ${guard([entry.output.length, isLast], () => output(entry, isLast))}
      ${entry === foreground?.entry ? lastLines(foreground.job.output(), true) : nothing}
    </div>`;
  };
  return html`<div class="transcript scrollback" role="log" tabindex="0" aria-label=${words.transcript}>
      <div>${repeat(listed, (entry) => entry, item)}</div>
    </div>
    ${background.map(
      (running) => html`<div class="job">
        <p class="typed-head"><b>${running.entry.command}</b></p>
        <button type="button" class="quiet-button" @click=${() => stop(running)}>${words.stop}</button>
        <div class="scrollback" role="group" tabindex="0" aria-label=${words.runningOutput(running.entry.command)}>
          <div>${output(running.entry, false)}${jobOutput(running.job.output())}</div>
        </div>
      </div>`,
    )}`;
}

function jobOutput(text: string): TemplateResult {
  return text === '' ? note(words.waitingForRecords) : lastLines(text, false);
}

/** Only the latest output explains its fields: each of them is a tab stop. */
function output(entry: Entry, explains: boolean): TemplateResult[] {
  return entry.output.map(({ kind, text }) =>
    kind === 'note' ? note(text) : lastLines(text, explains && kind === 'output'),
  );
}

function lastLines(text: string, explains: boolean): TemplateResult {
  const lines = splitLines(text);
  const shown = joinLines(lines.slice(-SHOWN_LINES));
  return html`<pre>${explains ? explainedOutput(shown) : shown}</pre>
    ${lines.length > SHOWN_LINES ? note(words.earlierLines(lines.length - SHOWN_LINES)) : nothing}`;
}

function note(text: string): TemplateResult {
  return html`<p class="typed-note">${text}</p>`;
}
