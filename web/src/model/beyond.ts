// Playing past the end of the run. At event pace a copy of the run searches for the next moment; if there is none within six
// minutes, playing stops and reports the pending timers. At steady pace time just goes on.

import type { NextTimer } from '../engine/explain';
import type { Mark, Scheduled } from '../engine/view';
import { groupsOf, mayShowAfter } from './grouping';
import type { Presenter } from './presenter';
import type { Run } from './run';

/** Playing stopped at the end of the run. */
export interface Stopped {
  /** Model time at which it stopped. */
  at: number;
  /** How far the search went (µs). Null if the run is at its limit or nothing is scheduled. */
  looked: number | null;
  /** The earliest pending timer of each kind. */
  scheduled: readonly Scheduled[];
  next: NextTimer | null;
}

/** Steady pace plays on by this much wall time at once (ms), and at least by so much model time (µs). */
const STEADY_PIECE = 50;
const LEAST_STEADY_PIECE = 1_000_000;

/** Extends the run by one slice at steady pace. False if it cannot go on. */
export function playOnSteadily(run: Run, rate: number): boolean {
  return run.playOn(Math.max(LEAST_STEADY_PIECE, STEADY_PIECE * rate * 1000)) || run.playOn(run.lookAheadFor);
}

/** Searches one more slice for the next moment. */
export function searchOn(presenter: Presenter, run: Run): 'found' | 'not-yet' | 'nothing' {
  const { end } = run.timeline;
  const ahead = run.lookAhead();
  if (ahead === null) {
    run.forgetAhead();
    return 'nothing';
  }
  // Grouping goes through the whole run, and most slices hold only routine.
  if (!mayShowAfter(ahead, end.position)) return 'not-yet';
  const groups = groupsOf(ahead, ahead.end, presenter.openRow);
  if ((groups.at(-1)?.place.position ?? 0) <= end.position) return 'not-yet';
  run.keepAhead();
  return 'found';
}

export function stoppedAt(run: Run, place: Mark): Stopped {
  const timers = run.scheduledAfter(place);
  return { at: place.time, looked: timers.next === null || run.isOver ? null : run.lookAheadFor, ...timers };
}

/** Plays on to a time, and gives the place there. */
export function playTo(run: Run, time: number): Mark {
  while (run.timeline.end.time < time && run.playOn(time - run.timeline.end.time));
  const { begin, end } = run.timeline;
  return { position: run.positionAt(time, begin.position, end.position), time: Math.min(time, end.time) };
}
