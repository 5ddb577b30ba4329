// The collapsed time line: one line coloured by leader epoch, with a dot for each story step or user action.

import { guard } from 'lit/directives/guard.js';
import { html, svg, type TemplateResult } from 'lit/html.js';
import { captionStop } from '../engine/timeline';
import type { Mark } from '../engine/view';
import type { ShownRun } from '../model/state';
import { styled } from '../render/styled';
import { type LaneData, stretches, tone } from './lanes';

/** The share of the playback schedule that the line spans. Free play is computed ahead, and its line ends at the present. */
export function spanOf({ isFreePlay: live, furthestWallMs: reached, schedule }: ShownRun): number {
  return live && schedule.durationMs > 0 ? Math.min(1, Math.max(reached, MIN_SPAN_MS) / schedule.durationMs) : 1;
}

/** In free play the line spans at least this many ms of playback. */
const MIN_SPAN_MS = 12_000;

/** The line's dots: one per caption and per act of the user. `x` is a share (0 to 1) of the playback schedule. */
export function pointsOf({ timeline }: ShownRun, { at }: LaneData): (Mark & { x: number })[] {
  const moments = [...timeline.captions.map(captionStop), ...timeline.acts.filter(({ byHand }) => byHand)];
  return moments.map((mark) => ({ ...mark, x: at(mark) }));
}

export function rail(shown: ShownRun, laneData: LaneData, playedShare: number): TemplateResult {
  const marks = () => [
    stretches(laneData.lane?.bands ?? [], laneData.at).map(
      ({ state, from, to }) =>
        svg`<line class=${tone(state)} x1="${from * 100}%" x2="${to * 100}%" y1="50%" y2="50%" />`,
    ),
    pointsOf(shown, laneData).map(({ x }) => svg`<circle cx="${x * 100}%" cy="50%" r="0.22em" />`),
  ];
  return html`<div class="rail" aria-hidden="true">
    <svg width="${(100 / spanOf(shown)).toFixed(1)}%" height="100%">${guard([laneData], marks)}</svg>
    <div class="rail-ahead" ${styled(`translate: ${playedShare * 100}%`)}></div>
  </div>`;
}
