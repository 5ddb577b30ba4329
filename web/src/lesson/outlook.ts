// Finds out, on a copy of the run, what comes of a try at a challenge if the learner only waits. A `Place` is a
// position with its model time (µs).

import { isStoryError } from '../engine/engine';
import type { Place, Verdict } from '../engine/view';
import { emptyViewport } from '../engine/viewport';
import { groupMoments, MIN_STOP_WEIGHT } from '../model/playback/grouping';
import { freeSession, type Run } from '../model/run/run';

const SECOND = 1_000_000;
/** Kafka's longest timer that can change a verdict is the check for preferred leaders, every five minutes. */
const MIN_LOOK_AHEAD_MICROS = 330 * SECOND;
/** What happens within this time of a move counts as its consequence. An ISR has shrunk by then. */
const CONSEQUENCE_MICROS = 50 * SECOND;
/** A try is played this much past its verdict, so that the brokers have heard what decided it. */
const AFTERMATH_MICROS = 20_000;
/** Keeps the page responsive in a busy story. The course's challenges need a fraction of it. */
const MAX_STEPS = 100_000;

export interface Outlook {
  /**
   * `decided`: the challenge is solved by `place`, or lost. `rests`: the last consequence is over there, and no wait
   * solves it. `unknown`: the same, but the run is too busy to be followed to the end.
   */
  kind: 'decided' | 'rests' | 'unknown';
  place: Place;
}

/** Whether the challenge is solved, or can no longer be solved. */
export const isDecided = (verdict: Verdict | null) => verdict !== null && (verdict.solvedAt !== null || verdict.failed);

/** The first place between two positions at which the challenge is decided, if there is one. */
export function decisionWithin(run: Run, from: number, to: number): Place | null {
  if (!isDecided(run.session.judge(to))) return null;
  let low = from;
  let high = to;
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (isDecided(run.session.judge(middle))) high = middle;
    else low = middle + 1;
  }
  return { position: high, time: run.board(high, emptyViewport).time };
}

/** The model time that a challenge's solution takes. It covers what a goal asks to hold, and any slower timer. */
export function durationOf(run: Run, solution: string): number {
  if (solution === '') return 0;
  const { begin } = run.timeline;
  const copy = run.session.fork();
  try {
    return copy.act(begin.position, solution).time - begin.time;
  } catch (error) {
    // The solution of a user's own challenge may be wrong.
    if (!isStoryError(error)) throw error;
    return 0;
  } finally {
    freeSession(copy);
  }
}

/** `isInEnding`: the challenge's test is being played, which never comes to rest before its verdict. */
export function lookAhead(run: Run, from: Place, solutionMicros: number, isInEnding: boolean): Outlook {
  const start = Math.max(Math.round(from.time), run.timeline.acts.at(-1)?.time ?? 0);
  const copy = run.fork();
  try {
    const isComplete = extendUntilDecided(copy, start, MIN_LOOK_AHEAD_MICROS + solutionMicros);
    const { end } = copy.timeline;
    const decision = decisionWithin(copy, from.position, end.position);
    const rest = restAfter(copy, start);
    const isSolved = Boolean(copy.session.judge(end.position)?.solvedAt);
    // A goal that breaks only long after the last consequence, such as a time limit, leaves room for another move.
    const isFinal = decision !== null && (isSolved || isInEnding || decision.time <= rest.time);
    if (isFinal) return { kind: 'decided', place: placeAt(copy, decision.time + AFTERMATH_MICROS) };
    return { kind: isComplete ? 'rests' : 'unknown', place: rest };
  } finally {
    copy.free();
  }
}

/** Most tries are decided early, so the run grows in stages. Returns false if it takes too many steps. */
function extendUntilDecided(run: Run, start: number, micros: number): boolean {
  const lastPosition = run.timeline.end.position + MAX_STEPS;
  for (const stage of [SECOND, 15 * SECOND, CONSEQUENCE_MICROS, micros]) {
    for (const _ of run.extendInSlices(start + stage)) if (run.timeline.end.position > lastPosition) return false;
    if (isDecided(run.session.judge(run.timeline.end.position))) return true;
    if (run.cannotExtend) return false;
  }
  return true;
}

/** A second after the last notable moment that follows from the moves, or later if a part of the goal needs time. */
function restAfter(run: Run, start: number): Place {
  const limit = Math.min(run.timeline.end.time, start + CONSEQUENCE_MICROS);
  const last = groupMoments(run.timeline, run.timeline.end).findLast(
    ({ weight, place }) => weight >= MIN_STOP_WEIGHT && place.time <= limit,
  );
  const heldAt = (time: number) =>
    run.session.judge(run.positionAtTime(time))?.parts.filter((part) => part === 'holds').length ?? 0;
  const heldInTheEnd = heldAt(limit);
  let time = Math.max(start, last?.place.time ?? 0) + SECOND;
  while (time < limit && heldAt(time) < heldInTheEnd) time += SECOND;
  return placeAt(run, time);
}

/** The place at a time, to which the run is extended if need be. */
function placeAt(run: Run, time: number): Place {
  const { time: reached } = run.extendToTime(time + SECOND);
  return run.extendToTime(Math.min(time, reached));
}
