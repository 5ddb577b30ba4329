// Computes more of the run, a short slice at a time, when playback reaches its end. What is computed depends on the
// pace that the user chose:
// - Event pace lingers on each moment, so the next one is searched for. If none comes within `MAX_SEARCH_MICROS`,
//   playback stops.
// - Steady pace keeps a fixed ratio of model time to time on screen, so the run is simply made longer.

import type { NextTimer } from '../../../types/explain';
import type { Place, ScheduledEvent } from '../../../types/view';
import { captionStop, type Timeline } from '../../engine/timeline';
import type { Run } from '../run/run';
import { MAX_SEARCH_MICROS, type SearchResult } from '../run/search_past_end';
import { countUpTo, groupMoments, MIN_SHOWN_WEIGHT } from './grouping';

/** Describes why playback stopped at the end of the run, and what is pending there. */
export interface IdleNotice {
  /** Model time at which it stopped (µs). */
  time: number;
  /** How far the search went. Null if the run is at its limit or nothing is scheduled. */
  searchedMicros: number | null;
  /** The earliest pending timer of each kind. */
  scheduled: readonly ScheduledEvent[];
  /** The most notable of those timers, described in words. */
  next: NextTimer | null;
}

/**
 * At steady pace, a slice lasts `STEADY_SLICE_MS` on screen, but covers at least `MIN_STEADY_SLICE_MICROS` of model
 * time.
 */
const STEADY_SLICE_MS = 50;
const MIN_STEADY_SLICE_MICROS = 1_000_000;

/**
 * Returns whether the run gained a step. If one slice has none, it looks further. `rate` is model seconds per second on
 * screen.
 */
export function extendAtSteadyPace(run: Run, rate: number): boolean {
  const sliceMicros = Math.max(MIN_STEADY_SLICE_MICROS, STEADY_SLICE_MS * rate * 1000);
  return run.extendBy(sliceMicros) || run.extendBy(MAX_SEARCH_MICROS);
}

/** Searches one more slice for the next moment that would be shown while the user looks at `openPartition`. */
export function searchNextMoment(run: Run, openPartition: string | null): SearchResult {
  const oldEnd = run.timeline.end.position;
  return run.searchPastEnd((timeline) => {
    // Similar moments are shown as one group. Grouping reads the whole run, so skip it for slices with only idle
    // traffic.
    const lastGroup = mayShowAfter(timeline, oldEnd) && groupMoments(timeline, timeline.end, openPartition).at(-1);
    return lastGroup ? lastGroup.place.position > oldEnd : false;
  });
}

/** The notice for a stop at `position`, the number of steps so far. A session is the run's instance in the engine. */
export function idleNoticeAt(run: Run, { position, time }: Place): IdleNotice {
  const scheduled = run.session.scheduledAt(position);
  const next = run.session.nextTimerAt(position, time);
  return { time, searchedMicros: next === null || run.cannotExtend ? null : MAX_SEARCH_MICROS, scheduled, next };
}

/** A quick test that avoids `groupMoments`: false means that no group lies after this position; true, that one may. */
function mayShowAfter({ moments, captions }: Timeline, position: number): boolean {
  const hasMoment = moments.slice(countUpTo(moments, position)).some(({ weight }) => weight >= MIN_SHOWN_WEIGHT);
  return hasMoment || captions.some((caption) => captionStop(caption).position > position);
}
