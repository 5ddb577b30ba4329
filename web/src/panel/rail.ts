// The time line as one line: who led as bands, and as points the steps of a story or what a person did.

import { guard } from 'lit/directives/guard.js';
import { html, svg, type TemplateResult } from 'lit/html.js';
import { stopOf } from '../engine/timeline';
import type { Mark } from '../engine/view';
import type { Shown } from '../model/state';
import { styled } from '../render/styled';
import { type Drawing, stretches, tone } from './lanes';

/** The share of the course that the line spans. Free play is computed ahead, and its line ends at the present. */
export function spanOf({ live, reached, course }: Shown): number {
  return live && course.length > 0 ? Math.min(1, Math.max(reached, LEAST_SPAN) / course.length) : 1;
}

/** ms. */
const LEAST_SPAN = 12_000;

export function pointsOf({ timeline }: Shown, { at }: Drawing): (Mark & { x: number })[] {
  return [...timeline.captions.map(stopOf), ...timeline.acts.filter(({ byHand }) => byHand)].map((mark) => ({
    ...mark,
    x: at(mark),
  }));
}

export function rail(shown: Shown, drawing: Drawing, played: number): TemplateResult {
  const marks = () => [
    stretches(drawing.lane?.bands ?? [], drawing.at).map(
      ({ state, from, to }) =>
        svg`<line class=${tone(state)} x1="${from * 100}%" x2="${to * 100}%" y1="50%" y2="50%" />`,
    ),
    pointsOf(shown, drawing).map(({ x }) => svg`<circle cx="${x * 100}%" cy="50%" r="0.22em" />`),
  ];
  return html`<div class="rail" aria-hidden="true">
    <svg width="${(100 / spanOf(shown)).toFixed(1)}%" height="100%">${guard([drawing], marks)}</svg>
    <div class="rail-ahead" ${styled(`translate: ${played * 100}%`)}></div>
  </div>`;
}
