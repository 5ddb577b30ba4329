// Long computations of the engine, as generators that pause often. `slices.ts` decides when to let the page draw.

import { type Engine, isStoryError, type PendingRun, type Session } from '../engine/engine';

/**
 * Yields its progress in percent, after about every `UNITS_PER_YIELD` units of work. If `next()` passes it a deadline on the
 * clock of `performance.now()`, it may work until then without yielding. If it is ended early, it frees what it holds.
 */
export type Work<T = void> = Generator<number, T, number | undefined>;

/** Units of work between two yields. Each step is a unit, and so is each replica that it changes. */
export const UNITS_PER_YIELD = 200;

export function runToEnd<T>(work: Work<T>): T {
  for (;;) {
    const { done, value } = work.next();
    if (done) return value;
  }
}

/** Does work on an object in the engine's memory, and frees the object if the work fails or is stopped. */
export function* freeOnFailure<T extends { free(): void }>(resource: T, work: Iterable<number>): Work<T> {
  let mustFree = true;
  try {
    yield* work;
    mustFree = false;
    return resource;
  } catch (error) {
    // An engine that has panicked cannot free anything.
    mustFree = isStoryError(error);
    throw error;
  } finally {
    if (mustFree) resource.free();
  }
}

/** Opens a session on a story. A reel has no `startOpening`, as it has nothing to compute, and opens at once. */
export function* openSession(engine: Engine, request: Parameters<Engine['open']>): Work<Session> {
  const pending = engine.startOpening?.(...request);
  return pending === undefined ? engine.open(...request) : (yield* playToEnd(pending)).finish();
}

/** Plays a line on a copy of the session, for `Session.finishAct`. */
export const playOnCopy = (session: Session, position: number, line: string): Work<PendingRun> =>
  playToEnd(session.startAct(position, line));

const playToEnd = (pending: PendingRun) => freeOnFailure(pending, advance(pending));

function* advance(pending: PendingRun): Work {
  let deadline: number | undefined;
  const playSome = () => (deadline === undefined ? pending.advance(UNITS_PER_YIELD) : pending.advanceUntil(deadline));
  while (!playSome()) deadline = yield pending.progress();
}

/** Computes the run up to `position`, or to its end if that comes first. */
export function* computeUpTo(session: Session, position: number): Work {
  if (position === 0) return;
  // Extending to position 0 computes nothing; it only reports where the run now ends.
  let extension = session.extendToPosition(0);
  while (extension.end.position < position && !extension.over) {
    extension = session.extendToPosition(Math.min(position, extension.end.position + UNITS_PER_YIELD));
    yield Math.floor((100 * extension.end.position) / position);
  }
}
