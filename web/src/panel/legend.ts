// The legend of the stage. Its samples are drawn with the stage's own CSS classes, which begin with `st-`.

import { html, render, type TemplateResult } from 'lit/html.js';
import { legendWords as words } from '../text/labels/legend';
import { stageWords } from '../text/labels/stage';
import { optionsFromLabels } from './controls';
import { icon } from './icon';

/** A sample record, named C at offset 2, below or above the high watermark. */
const record = (state: 'below' | 'above', { epoch = 0, isLost = false } = {}) =>
  html`<span class="st-record epoch-${epoch}" data-state=${state}
    ?data-doomed=${isLost}><b>C</b><small>2</small></span>`;

/** The sample that stands beside each explanation of `words.meanings`. `flag` is the symbol of the high watermark. */
const samples = (): Record<keyof typeof words.meanings, unknown> => ({
  safe: record('below'),
  unsafe: record('above'),
  epoch: record('below', { epoch: 1 }),
  lost: record('above', { isLost: true }),
  flag: html`<span class="st-flag"></span>`,
  fetch: html`<span class="st-fetch">${stageWords.fetch({ offset: 3 })}</span>`,
  ring: '◎',
  distance: html`<span class="st-span" data-span="behind"></span>`,
  gauge: '▰▰▱',
  split: '╍╍╍',
  earlier: '…',
});

/**
 * The popover has content only while it is open, so that a query for the stage's CSS classes does not find its samples.
 */
function fillPopover({ target, newState }: ToggleEvent): void {
  const entries = newState === 'open' ? optionsFromLabels(words.meanings) : [];
  const rows = entries.map(
    ([name, meaning]) => html`<dt aria-hidden="true">${samples()[name]}</dt><dd>${meaning}</dd>`,
  );
  render(rows, target as HTMLElement);
}

export const stageLegend = (): TemplateResult => html`
  <button type="button" class="way" popovertarget="stage-legend"
    aria-label=${words.title}>${icon('question')}<span>${words.title}</span></button>
  <dl id="stage-legend" class="stage-legend" popover aria-label=${words.title} @beforetoggle=${fillPopover}></dl>`;
