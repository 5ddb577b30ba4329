// The interactive timeline. Collapsed, it is one rail with named moments (`rail.ts`).
// Expanded, it is the rows (lanes) of `features/inspect/lanes.ts`, with marks for events and bands for periods with one
// leader and ISR. The schedule maps the run to playback time (`wallMs`). A press seeks to the nearest dot or mark, or
// else to the pointer, and dragging scrubs. The overlay `.over` spans the time axis, and holds the playhead, a readout
// for the pointer, and a slider for keyboards and screen readers.

import { guard } from 'lit/directives/guard.js';
import { live } from 'lit/directives/live.js';
import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { Place } from '../../types/view';
import { isLive } from '../model/playback/free_play';
import { pointAt, wallMsAt } from '../model/playback/schedule';
import type { Send } from '../model/store/intent';
import type { ShownRun } from '../model/store/state';
import { styled } from '../render/styled';
import { timeLabels } from '../text/labels/time';
import { formatSeconds } from '../text/quantity';
import { hoverReadout } from '../text/time_line';
import type { Words } from '../text/words';
import { inputValue, type StateWithRun } from './controls';
import { type LaneData, laneDataOf } from './lane_data';
import type { DrawPanel, OnDemand } from './on_demand';
import { rail, railMoments } from './rail';

const SLIDER_STEPS = 10_000;
/** A press within this many px snaps to a dot or mark. */
const SNAP_PX = { mouse: 8, touch: 16 };
const MIN_FREE_PLAY_SPAN_MS = 12_000;
/** Free play's rail grows in steps of this factor, so that its moments stand still in between. */
const SPAN_GROWTH = 1.25;

/** `spanMs` is the playback time that the line covers, and `spanShare` its share of the schedule. */
type Track = { shownRun: ShownRun; laneData: LaneData; spanShare: number; spanMs: number };

export function timeLine(state: StateWithRun, send: Send, onDemand: OnDemand): TemplateResult {
  const { words, shownRun, lanesOpen } = state;
  const { durationMs } = shownRun.schedule;
  // A live run is computed ahead, but its rail ends soon after the furthest point that has been played or acted at.
  const endsAtPresent = isLive(shownRun) && !lanesOpen && durationMs > 0;
  const reachedMs = Math.max(shownRun.furthestWallMs, wallMsAt(shownRun.schedule, state.actToUndo ?? shownRun));
  const growthSteps = Math.ceil(Math.log(reachedMs / MIN_FREE_PLAY_SPAN_MS) / Math.log(SPAN_GROWTH));
  const grownMs = MIN_FREE_PLAY_SPAN_MS * SPAN_GROWTH ** Math.max(0, growthSteps);
  const spanShare = endsAtPresent ? Math.min(1, grownMs / durationMs) : 1;
  const track = { shownRun, laneData: laneDataOf(state), spanShare, spanMs: durationMs * spanShare };
  const playedShare = track.spanMs === 0 ? 0 : Math.min(1, shownRun.wallMs / track.spanMs);
  const scrub = (event: Event) =>
    send({ kind: 'scrub', wallMs: (Number(inputValue(event)) / SLIDER_STEPS) * track.spanMs });
  const headline = shownRun.caption && words.caption(shownRun.caption).headline;
  const spokenValue = () => [`${formatSeconds(shownRun.time)} s`, headline].filter(Boolean).join(', ');
  // The slider is invisible, but each change of it costs a layout. During playback it follows once a second.
  const sliderInputs = [state.playing === null ? state : Math.floor(shownRun.wallMs / 1000), headline];
  // The dock or the legend, which opens with the lanes, asks for their script.
  const drawLanes: DrawPanel = ({ lanes }) =>
    html`<div class="lanes">${guard([track.laneData], () => lanes(words, shownRun, track.laneData, send))}</div>`;
  return html`<div class="track ${lanesOpen ? 'open' : ''}"
    @pointerdown=${(event: PointerEvent) => seekAndScrub(words, event, track, send)}
      @pointermove=${(event: PointerEvent) => showReadout(words, event, track)} @pointerleave=${hideReadout}>
    ${lanesOpen ? onDemand(false, drawLanes) : rail(words, shownRun, track.laneData, spanShare, playedShare)}
    <div class="over">
      <input type="range" class="scrubber" min="0" max=${SLIDER_STEPS} step="1"
        .value=${guard(sliderInputs, () => live(String(Math.round(playedShare * SLIDER_STEPS))))}
        aria-label=${timeLabels(words).scrubber} aria-valuetext=${guard(sliderInputs, spokenValue)}
        @input=${scrub} />
      <div class="playhead" ${styled(`transform: translateX(${playedShare * 100}%)`)} aria-hidden="true"></div>
      <div class="peek" aria-hidden="true" hidden></div>
    </div>
    ${lanesOpen ? onDemand(false, ({ laneLegend }) => laneLegend(words)) : nothing}
  </div>`;
}

const partOfTrack = (event: Event, selector: string) =>
  (event.currentTarget as Element).querySelector(selector) as HTMLElement;

/**
 * Where the pointer is on the time axis, which is `width` px wide: as `x` px from its start, and as a `share` from 0
 * to 1.
 */
function pointerOnAxis(event: PointerEvent): { x: number; share: number; width: number } {
  const { left, width } = partOfTrack(event, '.over').getBoundingClientRect();
  const x = event.clientX - left;
  return { x, width, share: width === 0 ? 0 : Math.min(1, Math.max(0, x / width)) };
}

/** The dot or mark that a press here goes to. */
function markNear(words: Words, event: PointerEvent, { shownRun, laneData, spanShare }: Track): Place | undefined {
  const { share, width } = pointerOnAxis(event);
  const marksByLane: Record<string, readonly Place[]> = { clients: laneData.clients, acts: laneData.acts };
  const laneKind = (event.target as Element).closest<HTMLElement>('[data-lane]')?.dataset.lane;
  const marks = laneKind === undefined ? railMoments(words, shownRun, laneData) : (marksByLane[laneKind] ?? []);
  const snapPx = event.pointerType === 'touch' ? SNAP_PX.touch : SNAP_PX.mouse;
  const distancePx = (mark: Place) => Math.abs(laneData.xOf(mark) / spanShare - share) * width;
  return marks.filter((mark) => distancePx(mark) <= snapPx).sort((a, b) => distancePx(a) - distancePx(b))[0];
}

function seekAndScrub(words: Words, event: PointerEvent, track: Track, send: Send): void {
  const target = event.target as Element;
  const trackElement = event.currentTarget as HTMLElement;
  const isOnAxis = pointerOnAxis(event).x >= -SNAP_PX.mouse && target.closest('button, .legend') === null;
  if (event.button !== 0 || !isOnAxis) return;
  const nearest = markNear(words, event, track);
  partOfTrack(event, '.scrubber').focus({ preventScroll: true });
  // Keep the focus on the slider; a press on something unfocusable would clear it.
  event.preventDefault();

  const scrub = (moved: PointerEvent) =>
    send({ kind: 'scrub', wallMs: pointerOnAxis(moved).share * track.spanMs, isDragged: true });
  if (nearest === undefined) scrub(event);
  else send({ kind: 'go', position: nearest.position, time: nearest.time });
  const stopScrubbing = () => {
    trackElement.removeEventListener('pointermove', scrub);
    send({ kind: 'pause' });
  };
  trackElement.setPointerCapture(event.pointerId);
  trackElement.addEventListener('pointermove', scrub);
  trackElement.addEventListener('lostpointercapture', stopScrubbing, { once: true });
}

/** Writes the state under the pointer straight into the DOM, to avoid a full render on every move. */
function showReadout(words: Words, event: PointerEvent, track: Track): void {
  if (event.pointerType === 'touch') return;
  const { shownRun, laneData, spanMs } = track;
  const readout = partOfTrack(event, '.peek');
  const { x, share } = pointerOnAxis(event);
  // It describes the place that a press would go to. A drag doesn't snap.
  const mark = event.buttons === 0 ? markNear(words, event, track) : undefined;
  const point = mark ? { time: mark.time, maxPosition: mark.position } : pointAt(shownRun.schedule, share * spanMs);
  readout.hidden = point === undefined || x < 0;
  if (point === undefined) return;
  const hoveredName = (event.target as Element).closest<HTMLElement>('[data-lane]')?.dataset.partition;
  const { lane } = laneData.otherPartitions.find(({ partition }) => partition === hoveredName) ?? laneData;
  const hasBegun = ({ time, position }: Place) =>
    time < point.time || (time === point.time && position <= point.maxPosition);
  const current = <T extends Place>(states: readonly T[] = []) => states.findLast(hasBegun) ?? states[0];
  const band = current(lane?.bands);
  // At the instant of an election, the offsets are still those of the old leader.
  const earlier = lane?.bands.findLast(({ time }) => time < point.time) ?? band;
  const offsets = earlier?.leader === band?.leader ? current(lane?.offsets) : undefined;
  const text = hoverReadout(words, point.time, band, offsets);
  const count = shownRun.timeline.steady?.answered[Math.floor(point.time / 1_000_000)];
  const hasCurve = count !== undefined && share * spanMs <= shownRun.furthestWallMs;
  const writes = hasCurve && timeLabels(words).writesInSecond({ count });
  readout.textContent = [hoveredName, text, writes].filter(Boolean).join(' · ');
  readout.style.setProperty('left', `${share * 100}%`);
  // Shifting it back by the same share of its own width keeps it inside the axis.
  readout.style.setProperty('--back', `${-share * 100}%`);
}

const hideReadout = (event: Event) => partOfTrack(event, '.peek').toggleAttribute('hidden', true);
