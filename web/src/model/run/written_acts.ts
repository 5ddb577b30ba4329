// Opens a story whose text has the user's acts in it (see `act_marks.ts`), so that they count as the user's again.

import { type Engine, isStoryError } from '../../engine/engine';
import type { BrokenLines } from '../../text/stored_lines';
import { splitAtActs } from './act_marks';
import { type Computation, freeSession, openSession, withChangedResult } from './computation';
import { Run } from './run';

export type OpenRequest = Parameters<Engine['open']>;

/** Opens a run. Unless the request has the user's acts beside its text, they are those that are marked in the text. */
export function* newRun(engine: Engine, request: OpenRequest, broken?: BrokenLines): Computation<Run> {
  return (yield* runWithWrittenActs(engine, request, broken)) ?? (yield* runAsRequested(engine, request, broken));
}

/** Like `newRun`, for an element's text. It plays on if its result has changed. */
export function* embeddedRun(engine: Engine, text: string): Computation<Run> {
  try {
    return yield* newRun(engine, [text]);
  } catch (error) {
    const part = withChangedResult(engine, text, error);
    return yield* newRun(engine, [part.text], part);
  }
}

function* runAsRequested(engine: Engine, request: OpenRequest, broken?: BrokenLines): Computation<Run> {
  const [story, userActsText] = request;
  return new Run(engine, story, userActsText ?? '', yield* openSession(engine, request), broken);
}

/** Null if the text has no such acts, or if they can't be played as the user's. */
export function* runWithWrittenActs(
  engine: Engine,
  request: OpenRequest,
  broken?: BrokenLines,
): Computation<Run | null> {
  const [text, givenActs, until, maxWorkUnits, isShipped] = request;
  const parts = givenActs ? null : splitAtActs(text);
  if (parts === null) return null;
  try {
    const storyAlone = yield* openSession(engine, [parts.story, '', 0, maxWorkUnits, isShipped]);
    let acts: string;
    try {
      acts = storyAlone.userActsTextWith(storyAlone.timeline(0).end.position, parts.acts);
    } finally {
      freeSession(storyAlone);
    }
    return yield* runAsRequested(engine, [parts.story, acts, until, maxWorkUnits, isShipped], broken);
  } catch (error) {
    // The whole text names the right line in its error. It also plays lines that only a story may have.
    if (isStoryError(error)) return null;
    throw error;
  }
}
