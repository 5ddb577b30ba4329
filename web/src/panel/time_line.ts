// The interactive time line: lanes, playhead and a hover readout. A press seeks to the nearest mark or to the pointer, and
// dragging scrubs. The slider serves keyboards and screen readers.
// A lane is one row of the time line, and a mark is a symbol on it, such as an act. `.over` is the overlay across the time axis.

import { guard } from 'lit/directives/guard.js';
import { live } from 'lit/directives/live.js';
import { html, nothing, type SVGTemplateResult, svg, type TemplateResult } from 'lit/html.js';
import type { Mark } from '../engine/view';
import type { Send } from '../model/intent';
import { pointAt } from '../model/schedule';
import type { ShownRun, State } from '../model/state';
import { styled } from '../render/styled';
import { timeWords } from '../text/page';
import { formatSeconds } from '../text/quantity';
import { legend, lineWords, readout } from '../text/time_line';
import { type LaneData, laneDataOf, lanes } from './lanes';
import { shapes } from './marks';
import { pointsOf, rail, spanOf } from './rail';

/** The slider's resolution. */
const SLIDER_STEPS = 10_000;
/** A press within this many px snaps to a mark. */
const SNAP_PX = 8;
const TOUCH_SNAP_PX = 16;

export function timeLine(shown: ShownRun, state: State, send: Send): TemplateResult {
  const laneData = laneDataOf(shown, state);
  const span = state.lanesOpen ? 1 : spanOf(shown);
  const length = shown.schedule.durationMs * span;
  const x = length === 0 ? 0 : Math.min(1, shown.wallMs / length);
  return html`<div class="track ${state.lanesOpen ? 'open' : ''}" @pointerdown=${(event: PointerEvent) => press(event, shown, laneData, span, send)}
      @pointermove=${(event: PointerEvent) => showReadout(event, shown, laneData, span)} @pointerleave=${hideReadout}>
    ${state.lanesOpen ? html`<div class="lanes">${guard([laneData], () => lanes(shown, laneData, send))}</div>` : rail(shown, laneData, x)}
    <div class="over">
      ${slider(shown, length, send)}
      <div class="playhead" ${styled(`transform: translateX(${x * 100}%)`)} aria-hidden="true"></div>
      <div class="peek" aria-hidden="true" hidden></div>
    </div>
    ${
      state.lanesOpen
        ? html`<button type="button" class="legend-button" popovertarget="legend">${lineWords.legend}</button>
    ${legendPopover()}`
        : nothing
    }
  </div>`;
}

function slider({ wallMs: wall, time, caption }: ShownRun, length: number, send: Send): TemplateResult {
  const scrub = (event: Event) =>
    send({ kind: 'scrub', wallMs: (Number((event.target as HTMLInputElement).value) / SLIDER_STEPS) * length });
  const at = length === 0 ? 0 : Math.round((wall / length) * SLIDER_STEPS);
  const spoken = [`${formatSeconds(time)} s`, caption?.headline].filter(Boolean).join(', ');
  return html`<input type="range" class="scrubber" min="0" max=${SLIDER_STEPS} step="1" .value=${live(String(at))}
    aria-label=${timeWords.scrubber} aria-valuetext=${spoken} @input=${scrub} />`;
}

/** The pointer's x as a share (0 to 1) of the time axis. */
function pointerShare(event: PointerEvent, over: Element): number {
  const { left, width } = over.getBoundingClientRect();
  return width === 0 ? 0 : Math.min(1, Math.max(0, (event.clientX - left) / width));
}

/**
 * Seeks to the mark near the pointer, or else to the pointer, and scrubs until it is released. `span` is the share of the run
 * that the line shows.
 */
function press(event: PointerEvent, shown: ShownRun, laneData: LaneData, span: number, send: Send): void {
  const target = event.target as Element;
  const track = event.currentTarget as HTMLElement;
  const over = track.querySelector('.over');
  if (event.button !== 0 || over === null || target.closest('button, .legend') !== null) return;
  const { left, width } = over.getBoundingClientRect();
  if (event.clientX < left - SNAP_PX) return;
  const kind = target.closest<HTMLElement>('[data-lane]')?.dataset.lane;
  const snapPx = event.pointerType === 'touch' ? TOUCH_SNAP_PX : SNAP_PX;
  const marks: readonly (Mark & { x: number })[] =
    kind === undefined ? pointsOf(shown, laneData) : kind === 'clients' || kind === 'acts' ? laneData[kind] : [];
  const distancePx = ({ x }: { x: number }) => Math.abs(x / span - pointerShare(event, over)) * width;
  const [mark] = marks.filter((one) => distancePx(one) <= snapPx).sort((a, b) => distancePx(a) - distancePx(b));
  (over.querySelector('.scrubber') as HTMLElement).focus({ preventScroll: true });
  // Keep the focus on the slider; a press on something unfocusable would clear it.
  event.preventDefault();

  const scrub = (moved: PointerEvent) =>
    send({ kind: 'scrub', wallMs: pointerShare(moved, over) * span * shown.schedule.durationMs });
  if (mark === undefined) scrub(event);
  else send({ kind: 'go', position: mark.position, time: mark.time });
  track.setPointerCapture(event.pointerId);
  track.addEventListener('pointermove', scrub);
  track.addEventListener('lostpointercapture', () => track.removeEventListener('pointermove', scrub), { once: true });
}

/** Updates the hover readout directly, to avoid a full render on every pointer move. */
function showReadout(event: PointerEvent, { schedule }: ShownRun, { lane, others }: LaneData, span: number): void {
  const track = event.currentTarget as HTMLElement;
  const over = track.querySelector('.over');
  const tip = track.querySelector<HTMLElement>('.peek');
  if (event.pointerType === 'touch' || over === null || tip === null) return;
  const row = (event.target as Element).closest<HTMLElement>('[data-lane]');
  const at = pointerShare(event, over);
  const place = pointAt(schedule, at * span * schedule.durationMs);
  const { left } = over.getBoundingClientRect();
  tip.hidden = place === undefined || event.clientX < left;
  if (place === undefined) return;
  const other = row?.dataset.partition;
  const hoveredLane = other === undefined ? lane : others.find(({ partition }) => partition === other)?.lane;
  const stateThere = <T extends Mark>(states: readonly T[] = []) =>
    states.findLast(({ time, position }) => time < place.time || (time === place.time && position <= place.maxPosition)) ??
    states[0];
  const words = readout(place.time, stateThere(hoveredLane?.bands), stateThere(hoveredLane?.offsets));
  tip.textContent = other === undefined ? words : `${other} · ${words}`;
  tip.style.setProperty('left', `${at * 100}%`);
  tip.style.setProperty('--back', `${-at * 100}%`);
}

function hideReadout(event: PointerEvent): void {
  const tip = (event.currentTarget as HTMLElement).querySelector<HTMLElement>('.peek');
  if (tip !== null) tip.hidden = true;
}

function legendPopover(): TemplateResult {
  return html`<div id="legend" class="legend" popover role="note" aria-label=${lineWords.legendTitle}>
    <strong>${lineWords.legendTitle}</strong>
    <ul>${legend.map(
      ({ sign, says }) => html`<li>
        <svg class="sample ${sign}" width="36" height="18" viewBox="0 0 36 18" aria-hidden="true">${sample(sign)}</svg>
        <span>${says}</span>
      </li>`,
    )}</ul>
  </div>`;
}

/** A legend entry's symbol, as it looks in its lane. */
function sample(sign: string): SVGTemplateResult {
  switch (sign) {
    case 'offsets':
      return svg`<path class="log-end" d="M10 13V4h26" /><path class="high-watermark" d="M0 13h22V4h14" />`;
    case 'shrunk':
      return svg`<rect class="thin epoch-0" y="4" width="36" height="6" /><path class="thin-isr" d="M0 13h16" /><path class="thin-isr shrunk" d="M16 13h20" />`;
    case 'wait':
      return svg`<rect x="12" width="12" height="18" />`;
    case 'leader':
    case 'nobody':
    case 'isr':
      return svg`<rect y="3" width="36" height="12" rx="2" />`;
    default:
      return svg`<g class="mark ${sign}" transform="translate(18 9)">${shapes[sign]}</g>`;
  }
}
