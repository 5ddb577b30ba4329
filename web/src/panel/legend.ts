// The legend of the stage. Its samples are drawn with the stage's own styles.

import { html, render, type TemplateResult } from 'lit/html.js';
import { legendWords as words } from '../text/legend';
import { stageText } from '../text/stage';
import { icon } from './icon';

const cell = (state: string, tone = 0, isDoomed = false) =>
  html`<span class="st-record epoch-${tone}" data-state=${state} ?data-doomed=${isDoomed}><b>C</b><small>2</small></span>`;

const samples: Record<keyof typeof words.signs, () => unknown> = {
  safe: () => cell('below'),
  unsafe: () => cell('above'),
  epoch: () => cell('below', 1),
  lost: () => cell('above', 0, true),
  flag: () => html`<span class="st-flag"></span>`,
  fetch: () => html`<span class="st-fetch">${stageText.fetch(3)}</span>`,
  ring: () => '◎',
  distance: () => html`<span class="st-span" data-span="behind"></span>`,
  gauge: () => '▰▰▱',
  split: () => '╍╍╍',
  earlier: () => '…',
};

const entries = () =>
  Object.entries(samples).map(
    ([name, sample]) =>
      html`<dt aria-hidden="true">${sample()}</dt><dd>${words.signs[name as keyof typeof samples]}</dd>`,
  );

/** The popover has content only while it is open. */
const fill = ({ target, newState }: ToggleEvent) => render(newState === 'open' ? entries() : [], target as HTMLElement);

export const legend = (): TemplateResult => html`
  <button type="button" class="way" popovertarget="stage-legend" aria-label=${words.title}>${icon('question')}<span>${words.title}</span></button>
  <dl id="stage-legend" class="stage-legend" popover aria-label=${words.title} @beforetoggle=${fill}></dl>`;
