// Long computations of the engine, written as generators that yield often. `slices.ts` decides at which yields the page
// may draw. The engine simulates a run in steps, each of which delivers a message, fires a timer or carries out a
// command.

import type { PlayablePart } from '../../../types/view';
import { type Engine, isStoryError, type PendingRun, type Session } from '../../engine/engine';

/**
 * Yields its progress in percent, after about every `UNITS_PER_YIELD` units of work. If `next()` passes it a deadline
 * on the clock of `performance.now()`, it may work until then without yielding. If it is cancelled, it frees what it
 * holds.
 */
export type Computation<T = void> = Generator<number, T, number | undefined>;

/** Units of work between two yields. A step costs one unit, plus one for each replica that it changes. */
export const UNITS_PER_YIELD = 200;

export function runToEnd<T>(computation: Computation<T>): T {
  for (;;) {
    const { done, value } = computation.next();
    if (done) return value;
  }
}

/**
 * Runs a computation on an object in the engine's memory, and frees the object if the computation fails or is
 * cancelled.
 */
export function* freeOnFailure<T extends { free(): void }>(resource: T, computation: Iterable<number>): Computation<T> {
  let mustFree = true;
  try {
    yield* computation;
    mustFree = false;
    return resource;
  } catch (error) {
    // A `StoryError` reports a mistake in the story. Any other error is taken for a panic, after which nothing can be
    // freed.
    mustFree = isStoryError(error);
    throw error;
  } finally {
    if (mustFree) resource.free();
  }
}

export function* openSession(engine: Engine, request: Parameters<Engine['open']>): Computation<Session> {
  return (yield* computePending(engine.startOpening(...request))).finish();
}

/**
 * Like `openSession`, for a link or saved work. It plays on after a line whose result has changed, and ends before any
 * other that fails.
 */
export function* openPlayablePart(
  engine: Engine,
  request: Parameters<Engine['open']>,
): Computation<PlayablePart & { session: Session }> {
  const [text, givenActions, until, maxWorkUnits, isShipped] = request;
  const userActions = givenActions ?? '';
  try {
    return { text, userActions, failed: null, changed: null, session: yield* openSession(engine, request) };
  } catch (error) {
    if (!isStoryError(error) || error.code === 'too-much-work') throw error;
    const part = engine.playablePart(text, userActions, maxWorkUnits);
    const end = part.failed === null ? until : 0;
    return {
      ...part,
      session: yield* openSession(engine, [part.text, part.userActions, end, maxWorkUnits, isShipped]),
    };
  }
}

/**
 * For a published story that has thrown `error`: its text, rewritten to play on after the line whose result has
 * changed. Throws `error` again if it has another cause.
 */
export function withChangedResult(engine: Engine, text: string, error: unknown, maxWorkUnits?: number): PlayablePart {
  const codes = ['expectation-failed', 'never-happened', 'not-settled'];
  const part = isStoryError(error) && codes.includes(error.code) && engine.playablePart(text, '', maxWorkUnits);
  if (!part || part.failed !== null || part.changed === null) throw error;
  return part;
}

/** Runs a story line on a copy of the session. `Session.finishAct` then makes the copy the real run. */
export const playOnCopy = (session: Session, position: number, line: string): Computation<PendingRun> =>
  computePending(session.startAct(position, line));

const computePending = (pending: PendingRun) => freeOnFailure(pending, advanceToEnd(pending));

function* advanceToEnd(pending: PendingRun): Computation {
  let deadline: number | undefined;
  // Both calls return true once nothing is left to compute.
  const advance = () => (deadline === undefined ? pending.advance(UNITS_PER_YIELD) : pending.advanceUntil(deadline));
  while (!advance()) deadline = yield pending.progress();
}

/** Computes the run up to `position`, unless it is `over` before: nothing is scheduled, or it has reached its limit. */
export function* computeUpTo(session: Session, position: number): Computation {
  if (position === 0) return;
  // Extending to position 0 computes nothing; it only reports where the run now ends.
  let extension = session.extendToPosition(0);
  while (extension.end.position < position && !extension.over) {
    extension = session.extendToPosition(Math.min(position, extension.end.position + UNITS_PER_YIELD));
    yield Math.floor((100 * extension.end.position) / position);
  }
}

export function freeSession(session?: Session | null): void {
  try {
    // Every method throws on a session from before a restart, except `free`, which would corrupt the new instance's
    // memory. So this harmless call is a probe: if it throws, `free` is skipped.
    session?.challenge();
    session?.free();
  } catch {
    // The engine panicked, so the session is gone already.
  }
}
