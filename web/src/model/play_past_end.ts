// Extends the run, a slice at a time, when playback reaches the end of what is computed. At event pace a copy of the run searches
// for the next moment; without one in six minutes, playing stops and reports the pending timers. At steady pace time just goes on.
// Event pace gives each event time to be seen; steady pace keeps one ratio of model time to time on screen.

import type { NextTimer } from '../engine/explain';
import type { Mark, ScheduledEvent } from '../engine/view';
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

export function idleNoticeAt(run: Run, { position, time }: Mark): IdleNotice {
  const session = run.sessionAt(position);
  const [scheduled, next] = [session.scheduled(), session.nextTimer(time)];
  return { time, searchedMicros: next === null || run.isOver ? null : MAX_SEARCH_MICROS, scheduled, next };
}
