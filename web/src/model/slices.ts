// Does long work of the engine in slices, so that the page stays responsive, shows the progress and can be stopped.

import { type Engine, type EngineHost, isStoryError } from '../engine/engine';
import type { StoryError } from '../engine/view';
import { groupMoments } from './grouping';
import { Run } from './run';
import { freeOnFailure, opening, PIECE, type Work } from './work';

/** Units of work (about one per step) done at once. Ordinary work fits in, so it is synchronous on any machine. */
const FIRST_SLICE_UNITS = 6_000;
/** After this many units, the progress tells whether the work can fit into the first slice. */
const SAMPLE_UNITS = 1_000;
const SLICE_MS = 20;

export type OpenResult = { run: Run } | { error: StoryError };

interface Job {
  /** Yields the progress after each slice. */
  slices: Generator<number, void>;
  stopped(): void;
  stopListening(): void;
}

export class SliceRunner {
  readonly #report: (percent: number | null) => void;
  readonly #withPanicRecovery: (work: () => void, host: EngineHost) => void;
  #job: Job | null = null;
  #lastOpenArguments: Parameters<SliceRunner['open']> | null = null;

  /** `report` gets null when no work is under way any more. */
  constructor(
    report: (percent: number | null) => void,
    withPanicRecovery: (work: () => void, host: EngineHost) => void,
  ) {
    this.#report = report;
    this.#withPanicRecovery = withPanicRecovery;
  }

  /** Opens a run and plays it on to `time` (µs), in place of any work under way. */
  open(host: EngineHost, request: Parameters<Engine['open']>, done: (opened: OpenResult) => void, time = 0): void {
    this.stop();
    this.#lastOpenArguments = [host, request, done, time];
    this.start(host, openingRun(host.engine, request, time), done);
  }

  /** Finishes short work at once and returns false. Long work replaces any that is under way, and returns true. */
  start<T>(host: EngineHost, work: Work<T>, done: (result: T) => void, stopped = () => {}): boolean {
    const first = firstSlice(work);
    if (first.done) {
      done(first.value);
      return false;
    }
    this.stop();
    const slices = laterSlices(work, first.value, (result) => {
      this.#end();
      done(result);
    });
    // An engine that restarts takes the half-done work with it.
    this.#job = { slices, stopped, stopListening: host.onRestart(() => this.#end()?.stopped()) };
    this.#nextSlice(host, this.#job);
    return true;
  }

  /** Opens again what was stopped. */
  retry(): void {
    if (this.#lastOpenArguments !== null) this.open(...this.#lastOpenArguments);
  }

  stop(): void {
    this.#job?.slices.return();
    this.#end()?.stopped();
  }

  /** Forgets the job and clears the progress. Unlike `stop`, it neither cancels the work nor calls `stopped`. */
  #end(): Job | null {
    const job = this.#job;
    job?.stopListening();
    this.#job = null;
    this.#report(null);
    return job;
  }

  #nextSlice(host: EngineHost, job: Job): void {
    const slice = job.slices.next();
    if (slice.done) return;
    this.#report(slice.value);
    inNextTask(() => {
      if (this.#job === job) this.#withPanicRecovery(() => this.#nextSlice(host, job), host);
    });
  }
}

/** Works synchronously up to `FIRST_SLICE_UNITS` units. It gives up early if the progress shows that the work will not fit. */
function firstSlice<T>(work: Work<T>): IteratorResult<number, T> {
  for (let units = PIECE; ; units += PIECE) {
    const piece = work.next();
    if (piece.done || units > FIRST_SLICE_UNITS) return piece;
    if (units === SAMPLE_UNITS && piece.value < (100 * SAMPLE_UNITS) / FIRST_SLICE_UNITS) return piece;
  }
}

function* laterSlices<T>(work: Work<T>, progress: number, done: (result: T) => void): Generator<number, void> {
  let piece: IteratorResult<number, T> = { value: progress };
  try {
    while (!piece.done) {
      yield piece.value;
      const deadline = performance.now() + SLICE_MS;
      // What follows 100 % is a few large pieces, such as drawing. Each gets a slice of its own.
      do piece = work.next(deadline);
      while (!piece.done && piece.value < 100 && performance.now() < deadline);
    }
  } finally {
    work.return(undefined as T);
  }
  done(piece.value);
}

function* openingRun(engine: Engine, request: Parameters<Engine['open']>, time: number): Work<OpenResult> {
  try {
    const run = new Run(engine, request[0], request[1], yield* opening(engine, request));
    return { run: yield* freeOnFailure(run, preparing(run, time)) };
  } catch (error) {
    if (isStoryError(error)) return { error };
    throw error;
  }
}

/** Loads a run, plays it on to a time (µs), and fills the caches that its first picture needs. */
export function* preparing(run: Run, time: number): Work {
  yield* run.loading();
  if (time > 0) yield* run.reachingTime(time);
  yield 100;
  const { timeline } = run;
  yield 100;
  groupMoments(timeline, timeline.end);
  yield 100;
}

/** Unlike a timer, a message is neither delayed when nested nor throttled in a background tab. */
export function inNextTask(work: () => void): void {
  const { port1, port2 } = new MessageChannel();
  port1.onmessage = () => {
    port1.close();
    work();
  };
  port2.postMessage(null);
}
