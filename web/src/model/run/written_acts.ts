// Opens a story whose text has the user's acts in it (see `act_marks.ts`), so that they count as the user's again.

import { type Engine, isStoryError } from '../../engine/engine';
import type { BrokenLines } from '../../text/stored_lines';
import { splitAtActs } from './act_marks';
import { type Computation, freeSession, openSession, withChangedResult } from './computation';
import { Run } from './run';

/** Opens an element's text, with its marked acts as the user's. It plays on if its result has changed. */
export function* runWithWrittenActs(engine: Engine, text: string): Computation<Run> {
  try {
    return yield* openWhole(engine, text);
  } catch (error) {
    const part = withChangedResult(engine, text, error);
    return yield* openWhole(engine, part.text, part);
  }
}

function* openWhole(engine: Engine, text: string, broken?: BrokenLines): Computation<Run> {
  const parts = splitAtActs(text);
  try {
    if (parts !== null) return yield* openParts(engine, parts.story, parts.acts, broken);
  } catch (error) {
    // The whole text names the right line in its error. It also plays lines that only a story may have.
    if (!isStoryError(error)) throw error;
  }
  return new Run(engine, text, '', yield* openSession(engine, [text]), broken);
}

function* openParts(engine: Engine, story: string, acts: string, broken?: BrokenLines): Computation<Run> {
  const storyAlone = yield* openSession(engine, [story]);
  let userActsText: string;
  try {
    userActsText = storyAlone.userActsTextWith(storyAlone.timeline(0).end.position, acts);
  } finally {
    freeSession(storyAlone);
  }
  return new Run(engine, story, userActsText, yield* openSession(engine, [story, userActsText]), broken);
}
