// Playing past the end of the run. At event pace a copy of the run searches for the next moment; if there is none within six
// minutes, playing stops and reports the pending timers. At steady pace time just goes on.
// Event pace gives each event time to be seen; steady pace keeps one ratio of model time to time on screen (wall time).

import type { NextTimer } from '../engine/explain';
import type { Mark, ScheduledEvent } from '../engine/view';
import { groupMoments, mayShowAfter } from './grouping';
import { LOOK_AHEAD, type Run } from './run';

/** Playing stopped at the end of the run. */
export interface IdleStop {
  /** Model time at which it stopped. */
  time: number;
  /** How far the search went (µs). Null if the run is at its limit or nothing is scheduled. */
  searchedMicros: number | null;
  /** The earliest pending timer of each kind. */
  scheduled: readonly ScheduledEvent[];
  next: NextTimer | null;
}

/** Steady pace extends the run by this much wall time at once, and by at least this much model time. */
const STEADY_SLICE_MS = 50;
const MIN_STEADY_SLICE_MICROS = 1_000_000;

/** Extends the run by one slice at steady pace. False if it cannot go on. */
export function extendAtSteadyPace(run: Run, rate: number): boolean {
  return run.playOn(Math.max(MIN_STEADY_SLICE_MICROS, STEADY_SLICE_MS * rate * 1000)) || run.playOn(LOOK_AHEAD);
}

/** Searches one more slice for the next moment. */
export function searchNextMoment(run: Run, openRow: string | null): 'found' | 'not-yet' | 'nothing' {
  const { end } = run.timeline;
  const ahead = run.lookAhead();
  if (ahead === null) {
    run.forgetAhead();
    return 'nothing';
  }
  // Grouping reads the whole run, so skip it for slices that have only heartbeats and idle fetches.
  if (!mayShowAfter(ahead, end.position)) return 'not-yet';
  const groups = groupMoments(ahead, ahead.end, openRow);
  if ((groups.at(-1)?.place.position ?? 0) <= end.position) return 'not-yet';
  run.keepAhead();
  return 'found';
}

export function describeStop(run: Run, place: Mark): IdleStop {
  const timers = run.scheduledAfter(place);
  return { time: place.time, searchedMicros: timers.next === null || run.isOver ? null : LOOK_AHEAD, ...timers };
}
