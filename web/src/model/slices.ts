// Opens a long run in slices, so that the page keeps answering, shows the progress and can be stopped.

import { type Engine, type EngineRoom, isStoryError, type PartlyOpen } from '../engine/engine';
import type { StoryError } from '../engine/view';
import { Run } from './run';

/** Units of work played at once. A run of ordinary length fits in, so it opens synchronously on any machine. */
const FIRST_SLICE = 6_000;
const SLICE_MS = 20;
/** The clock is read after this many units. */
const WORK_BETWEEN_CHECKS = 200;

export type Opened = { run: Run } | { error: StoryError };

type Request = Parameters<Engine['open']>;

interface Job {
  /** Yields the progress after each slice. */
  slices: Generator<number, Opened | undefined>;
  done(opened: Opened): void;
  stopListening(): void;
}

export class Slices {
  readonly #report: (percent: number | null) => void;
  readonly #guarded: (work: () => void, room: EngineRoom) => void;
  #job: Job | null = null;
  #last: Parameters<Slices['open']> | null = null;

  /** `report` gets null when nothing is being opened any more. */
  constructor(report: (percent: number | null) => void, guarded: (work: () => void, room: EngineRoom) => void) {
    this.#report = report;
    this.#guarded = guarded;
  }

  /** Takes the place of whatever is being opened. `done` is called at once for a short run, and never if it is stopped. */
  open(room: EngineRoom, request: Request, done: Job['done']): void {
    this.stop();
    this.#last = [room, request, done];
    // An engine that restarts takes the half-opened run with it.
    this.#job = { slices: slicesOf(room.engine, request), done, stopListening: room.onRestart(() => this.#end()) };
    this.#nextSlice(room, this.#job);
  }

  /** Starts over with what was stopped. */
  retry(): void {
    if (this.#last !== null) this.open(...this.#last);
  }

  stop(): void {
    this.#job?.slices.return(undefined);
    this.#end();
  }

  #end(): void {
    this.#job?.stopListening();
    this.#job = null;
    this.#report(null);
  }

  #nextSlice(room: EngineRoom, job: Job): void {
    const { done, value } = job.slices.next();
    if (done) {
      this.#end();
      if (value !== undefined) job.done(value);
      return;
    }
    this.#report(value);
    inNextTask(() => {
      if (this.#job === job) this.#guarded(() => this.#nextSlice(room, job), room);
    });
  }
}

function* slicesOf(engine: Engine, request: Request): Generator<number, Opened> {
  const [text, byHand] = request;
  /** Holds memory in the engine and has not been handed over yet. */
  let owned: { free(): void } | undefined;
  try {
    const opening = engine.startOpening?.(...request);
    owned = opening;
    const isLong = opening !== undefined && !opening.advance(FIRST_SLICE);
    if (isLong) yield* remainingSlices(opening);
    const run = new Run(engine, text, byHand, opening?.finish() ?? engine.open(...request));
    owned = run;
    if (isLong) {
      // Reading the time line of a long run takes a slice of its own.
      void run.timeline;
      yield 100;
    }
    owned = undefined;
    return { run };
  } catch (error) {
    if (isStoryError(error)) return { error };
    // An engine that has stopped cannot free anything.
    owned = undefined;
    throw error;
  } finally {
    owned?.free();
  }
}

function* remainingSlices(opening: PartlyOpen): Generator<number> {
  let deadline = 0;
  while (!opening.advance(WORK_BETWEEN_CHECKS)) {
    if (performance.now() < deadline) continue;
    yield opening.progress();
    deadline = performance.now() + SLICE_MS;
  }
  yield 100;
}

/** Unlike a timer, a message is neither delayed when nested nor throttled in a background tab. */
function inNextTask(work: () => void): void {
  const { port1, port2 } = new MessageChannel();
  port1.onmessage = () => {
    port1.close();
    work();
  };
  port2.postMessage(null);
}
