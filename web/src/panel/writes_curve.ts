// The curve above the timeline's rail: how many writes were answered in each second of steady sending. An outage is a
// dent, and the rail names its length. An x is a share of the rail's width, from 0 to 1.

import { html, type TemplateResult } from 'lit/html.js';
import type { SteadySending } from '../../types/view';
import { styled } from '../render/styled';
import { clamp } from '../scene/geometry';

const SECOND = 1_000_000;
/** The curve has at most so many steps. In a longer run, each is the mean of several seconds. */
const MAX_STEPS = 300;
/** The top of the curve, in usual seconds. It cuts off the burst that follows an outage. */
const HEADROOM = 1.5;
/** A dent that is narrower than this has no room for its length. */
const MIN_LABELLED_WIDTH = 0.02;

/** SVG path data in a box of 1 × 1, up to `untilMicros`. */
function curvePath({ answered, periods }: SteadySending, untilMicros: number, xOf: (micros: number) => number) {
  const fromMicros = periods[0]?.from ?? 0;
  const first = Math.max(0, Math.floor(fromMicros / SECOND));
  const counts = answered.slice(first, Math.max(first, Math.ceil(untilMicros / SECOND)));
  const busy = counts.filter((count) => count > 0).sort((a, b) => a - b);
  const top = HEADROOM * (busy[Math.floor(busy.length / 2)] ?? 1);
  const stride = Math.ceil(counts.length / MAX_STEPS);
  const x = (index: number) => xOf(clamp((first + index) * SECOND, fromMicros, untilMicros)).toFixed(4);
  let path = `M${x(0)} 1`;
  for (let index = 0; index < counts.length; index += stride) {
    const step = counts.slice(index, index + stride);
    const mean = step.reduce((sum, count) => sum + count) / step.length;
    path += `V${(1 - Math.min(1, mean / top)).toFixed(2)}H${x(index + step.length)}`;
  }
  return `${path}V1`;
}

/** The outages that are over, each with its length in µs, rounded to seconds. */
export const dentsOf = ({ outages }: SteadySending, untilMicros: number, xOf: (micros: number) => number) =>
  outages
    .filter(({ to }) => to <= untilMicros)
    .map(({ from, to }) => ({ x: xOf(from), to: xOf(to), micros: Math.round((to - from) / SECOND) * SECOND }))
    .filter(({ x, to }) => to - x >= MIN_LABELLED_WIDTH);

export function writesCurve(
  steady: SteadySending,
  dents: ReturnType<typeof dentsOf>,
  untilMicros: number,
  xOf: (micros: number) => number,
): TemplateResult {
  return html`<div class="writes">
    <svg viewBox="0 0 1 1" preserveAspectRatio="none"><path d=${curvePath(steady, untilMicros, xOf)} /></svg>
    ${dents.map(({ x, to }) => html`<span ${styled(`--x:${x};--to:${to}`)}></span>`)}
  </div>`;
}
