// The fields of the Share dialog that choose an interval of the run.

import { html, type TemplateResult } from 'lit/html.js';
import { shareWords as words } from '../text/share';
import type { SharedRun } from './shared_run';

/** An interval of the run, in µs of model time. */
export interface Times {
  from: number;
  to: number;
}

export function intervalFields(
  { from, to }: Times,
  { begin, end, caption, now }: Pick<SharedRun, 'begin' | 'end' | 'caption' | 'now'>,
  choose: (times: Times) => void,
): TemplateResult {
  const time = (label: string, value: number, set: (micros: number) => void) => {
    const changed = (event: Event) => {
      const seconds = (event.target as HTMLInputElement).valueAsNumber;
      if (Number.isFinite(seconds)) set(Math.min(end, Math.max(begin, Math.round(seconds * 1e6))));
    };
    return html`<label class="share-time">${label}
      <input type="number" step="any" min=${begin / 1e6} max=${end / 1e6} .value=${String(value / 1e6)} @change=${changed} /> ${words.seconds}</label>`;
  };
  return html`${time(words.from, from, (from) => choose({ from, to }))}
    ${time(words.to, to, (to) => choose({ from, to }))}
    <button type="button" class="quiet-button" @click=${() => choose({ from: caption, to: now })}>${words.sinceCaption}</button>
    <button type="button" class="quiet-button" @click=${() => choose({ from: begin, to: end })}>${words.wholeRun}</button>`;
}
