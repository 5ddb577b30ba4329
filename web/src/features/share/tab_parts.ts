// What the tabs of the Share dialog have in common: the content that each supplies, and their form fields.

import { html, type TemplateResult } from 'lit/html.js';
import { name as packageName, repository, version } from '../../../../package.json';
import { addressesOf, installCommand } from '../../link/project_addresses.mjs';
import { button } from '../../panel/controls';
import { shareLabels } from '../../text/labels/share';
import type { Words } from '../../text/words';
import type { RunTimes } from './shared_run';

export interface TabContent {
  /** The text to copy. */
  text: string;
  /** Shown in place of the text if that cannot be made. */
  error?: string | false | undefined;
  /** Templates above and below the text. */
  above?: unknown;
  below?: unknown;
  /** Places the text, or the error, among the rest of the tab. It replaces `above` and `below`. */
  layout?(text: unknown): unknown;
  /** Renders what follows the Copy button, each time that the status changes. */
  buttons?(): unknown;
}

/** In µs of model time. */
export type TimeRange = Record<'from' | 'to', number>;

const MICROS_PER_SECOND = 1e6;

export function checkbox(label: string, isChecked: boolean, toggle: () => void): TemplateResult {
  return html`<label class="share-check"><input type="checkbox" .checked=${isChecked} @change=${toggle} />
    ${label}</label>`;
}

export function radio(group: string, label: string, isChecked: boolean, choose: () => void): TemplateResult {
  return html`<label class="share-check"><input type="radio" name=${group} .checked=${isChecked} @change=${choose} />
    ${label}</label>`;
}

/** How to get the playground's files into a site. */
export function installHint(words: Words): TemplateResult {
  const labels = shareLabels(words);
  const manifest = { name: packageName, version, repository };
  return html`${addressesOf(manifest)?.packedFile ? labels.install : labels.installLocal}
    <code>${`${installCommand(manifest)} && npx ${packageName} copy`}</code>`;
}

/** The fields for both ends of a range, and buttons for the two usual ranges. */
export function rangeFields(
  words: Words,
  range: TimeRange,
  times: RunTimes,
  choose: (range: TimeRange) => void,
): TemplateResult {
  const labels = shareLabels(words);
  const { begin, end, captionStart, now } = times;
  const field = (name: keyof TimeRange) => {
    const onChange = (event: Event) => {
      const micros = Math.round((event.target as HTMLInputElement).valueAsNumber * MICROS_PER_SECOND);
      if (Number.isFinite(micros)) choose({ ...range, [name]: Math.min(end, Math.max(begin, micros)) });
    };
    return html`<label class="share-time">${labels[name]}
      <input type="number" step="any" min=${begin / MICROS_PER_SECOND} max=${end / MICROS_PER_SECOND}
        .value=${String(range[name] / MICROS_PER_SECOND)} @change=${onChange} /> ${labels.seconds}</label>`;
  };
  return html`${field('from')} ${field('to')}
    ${button(labels.sinceCaption, () => choose({ from: captionStart, to: now }))}
    ${button(labels.wholeRun, () => choose({ from: begin, to: end }))}`;
}
