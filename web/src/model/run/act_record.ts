// What a run is replayed from: its story, the user's acts that came with it, and what the user has done since.

import type { ActView } from '../../../types/view';
import type { Session } from '../../engine/engine';
import type { Timeline } from '../../engine/timeline';
import { firstUserActAfter } from './branch';
import { type Computation, computeUpTo, playOnCopy } from './computation';

/** A story line at a position. A null line is an undo to that position. */
export type Change = { position: number; line: string | null };

export interface ActRecord {
  readonly story: string;
  /** The user's acts that came as text, as from a link. */
  readonly initialActsText: string;
  /**
   * The indexes of those acts that the same press has caused as the one before. The text does not say that, so the acts
   * of a link are undone one at a time.
   */
  readonly joinedActs: readonly number[];
  readonly changes: readonly Change[];
}

/** A change replaces those at or after its position. */
export function withChange(record: ActRecord, change: Change): ActRecord {
  return { ...record, changes: [...record.changes.filter(({ position }) => position < change.position), change] };
}

/** The user's act with which the press began that caused their act number `index`. */
function startOfPress({ changes, joinedActs }: ActRecord, timeline: Timeline, acts: ActView[], index: number) {
  const position = acts[index]?.position ?? 0;
  const change = changes.findLast((change) => change.line !== null && change.position < position);
  if (change !== undefined) return firstUserActAfter(timeline, change.position);
  let first = index;
  while (joinedActs.includes(first)) first -= 1;
  return acts[first];
}

/** One press of a button can cause several acts, which are undone together. */
export function firstActToUndo(record: ActRecord, timeline: Timeline): ActView | undefined {
  const acts = timeline.acts.filter(({ isUserAction }) => isUserAction);
  return startOfPress(record, timeline, acts, acts.length - 1);
}

/** The `joinedActs` that go with the text of all the user's acts so far. */
export function joinedActsOf(record: ActRecord, timeline: Timeline): number[] {
  const acts = timeline.acts.filter(({ isUserAction }) => isUserAction);
  return [...acts.keys()].filter((index) => startOfPress(record, timeline, acts, index) !== acts[index]);
}

/** Makes the changes in a session that has just been opened, and computes it at least up to the position `end`. */
export function* replayChanges({ changes }: ActRecord, session: Session, end: number): Computation {
  for (const { position, line } of changes) {
    yield* computeUpTo(session, position);
    if (line === null) session.undoTo(position);
    else session.finishAct(position, yield* playOnCopy(session, position, line));
  }
  yield* computeUpTo(session, end);
}
