// Computes more of the run, a short slice at a time, when playback reaches its end. How depends on the pace that the user chose.
// At event pace, which lingers on notable moments, a copy of the run is searched for the next one. If none comes in six minutes,
// playback stops and reports the pending timers. At steady pace, a fixed ratio of model time to time on screen, time just goes on.

import type { NextTimer } from '../engine/explain';
import type { Place, ScheduledEvent } from '../engine/view';
import { groupMoments, mayShowAfter } from './grouping';
import { MAX_SEARCH_MICROS, type Run, type SearchResult } from './run';

/** Describes why playback stopped at the end of the run, and what is pending there. */
export interface IdleNotice {
  /** Model time at which it stopped (µs). */
  time: number;
  /** How far the search went. Null if the run is at its limit or nothing is scheduled. */
  searchedMicros: number | null;
  /** The earliest pending timer of each kind, and in `next` the most notable of them in words. */
  scheduled: readonly ScheduledEvent[];
  next: NextTimer | null;
}

/** Steady pace extends the run by this much time on screen at once, and by at least this much model time. */
const STEADY_SLICE_MS = 50;
const MIN_STEADY_SLICE_MICROS = 1_000_000;

/** Extends the run by one slice; if no step occurs in it, by six minutes. `rate` is model seconds per second. False if still none. */
export function extendAtSteadyPace(run: Run, rate: number): boolean {
  const sliceMicros = Math.max(MIN_STEADY_SLICE_MICROS, STEADY_SLICE_MS * rate * 1000);
  return run.extendBy(sliceMicros) || run.extendBy(MAX_SEARCH_MICROS);
}

/** Searches one more slice for the next moment that would be shown while the user looks at `openPartition`. */
export function searchNextMoment(run: Run, openPartition: string | null): SearchResult {
  const oldEnd = run.timeline.end.position;
  return run.searchPastEnd((timeline) => {
    // Similar moments are shown as one group. Grouping reads the whole run, so skip it for slices with only idle traffic.
    const lastGroup = mayShowAfter(timeline, oldEnd) && groupMoments(timeline, timeline.end, openPartition).at(-1);
    return lastGroup ? lastGroup.place.position > oldEnd : false;
  });
}

export function idleNoticeAt(run: Run, { position, time }: Place): IdleNotice {
  const session = run.sessionAt(position);
  const [scheduled, next] = [session.scheduled(), session.nextTimer(time)];
  return { time, searchedMicros: next === null || run.cannotExtend ? null : MAX_SEARCH_MICROS, scheduled, next };
}
