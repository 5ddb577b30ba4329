// Runs long engine computations in slices, so that the page stays responsive, shows progress and can cancel them.
// A `Computation` is a generator that yields its progress in percent. One job runs at a time: it either opens a run
// or applies a user's action to the open run. An `EngineHost` provides the engine, and restarts it after a panic.

import type { StoryError } from '../../../types/view';
import { type Engine, type EngineHost, isStoryError } from '../../engine/engine';
import { brokenLineNotice } from '../../text/stored_lines';
import { groupMoments } from '../playback/grouping';
import type { Presenter } from '../store/presenter';
import { type Computation, freeOnFailure, openPlayablePart, UNITS_PER_YIELD } from './computation';
import { inNextTask } from './next_task';
import { Run } from './run';
import { embeddedRun, newRun, type OpenRequest, runWithWrittenActs } from './written_acts';

/** Limits the first slice in work units (about one per step), not time, so small jobs are synchronous everywhere. */
const FIRST_SLICE_UNITS = 6_000;
/** A computation that is below `MIN_SAMPLE_PERCENT` after this many units will not fit into the first slice. */
const SAMPLE_UNITS = 1_000;
const MIN_SAMPLE_PERCENT = (100 * SAMPLE_UNITS) / FIRST_SLICE_UNITS;
const SLICE_MS = 20;

export type OpenResult = { run: Run } | { error: StoryError };

interface Job<T> {
  kind: 'opening' | 'action';
  computation: Computation<T>;
  onDone(result: T): void;
  onStopped?: (() => void) | undefined;
}

export class SliceRunner {
  #job: (Job<unknown> & { stopWatchingRestarts(): void }) | null = null;
  /** Repeats the last call of `open`. */
  reopen = () => {};

  constructor(
    private readonly presenter: Presenter,
    private readonly withPanicRecovery: (work: () => void, host: EngineHost) => void,
  ) {}

  /** Opens a run and plays it on to `time` (µs), in place of any job under way. */
  open(host: EngineHost, request: OpenRequest, onDone: (result: OpenResult) => void, time = 0): void {
    this.#open(host, () => newRun(host.engine, request), onDone, time);
  }

  /** Like `open`, for a link or saved work: lines that no longer hold are the run's `brokenLines`. */
  openStored(host: EngineHost, request: OpenRequest, onDone: (result: OpenResult) => void, time = 0): void {
    this.#open(host, () => storedRun(host.engine, request), onDone, time);
  }

  /** Like `open`, for the story of an element, which plays on with a notice if its result has changed. */
  openEmbedded(host: EngineHost, text: string, onDone: (result: OpenResult) => void): void {
    const showWithNotice = (opened: OpenResult) => {
      onDone(opened);
      const notice = 'run' in opened && brokenLineNotice(this.presenter.words, opened.run.brokenLines);
      if (notice) this.presenter.showProblem({ kind: 'link', text: notice });
    };
    this.#open(host, () => embeddedRun(host.engine, text), showWithNotice, 0);
  }

  #open(host: EngineHost, create: () => Computation<Run>, onDone: (result: OpenResult) => void, time: number): void {
    this.stop();
    this.reopen = () => this.#open(host, create, onDone, time);
    this.start({ kind: 'opening', computation: openRun(create(), time), onDone }, host);
  }

  /** Finishes a short job at once and returns false. A long job replaces any that is under way, and returns true. */
  start<T>(request: Job<T>, host: EngineHost): boolean {
    const first = runFirstSlice(request.computation);
    if (first.done) {
      request.onDone(first.value);
      return false;
    }
    this.stop();
    // If the engine restarts, the half-done work is lost with its memory.
    const job = { ...request, stopWatchingRestarts: host.onRestart(() => this.#forgetJob()?.onStopped?.()) };
    const continueAfter = (slice: IteratorResult<number, T>): void => {
      if (slice.done) this.#forgetJob()?.onDone(slice.value);
      else {
        this.#showProgress(slice.value);
        const runNextSlice = () => continueAfter(runLaterSlice(job.computation));
        inNextTask(() => this.#job === job && this.withPanicRecovery(runNextSlice, host));
      }
    };
    this.#job = job;
    continueAfter(first);
    return true;
  }

  stop(): void {
    this.#job?.computation.return(undefined);
    this.#forgetJob()?.onStopped?.();
  }

  /**
   * Stops the job if it is an action, because a newer action changes the run that it started from. Returns whether it
   * was one.
   */
  cancelAction(): boolean {
    const isActing = this.#job?.kind === 'action';
    if (isActing) this.stop();
    return isActing;
  }

  #forgetJob(): Job<unknown> | null {
    const job = this.#job;
    job?.stopWatchingRestarts();
    this.#job = null;
    this.#showProgress(null);
    return job;
  }

  #showProgress(progressPercent: number | null): void {
    if (progressPercent !== this.presenter.state.progressPercent) this.presenter.set({ progressPercent });
  }
}

/**
 * Works synchronously up to `FIRST_SLICE_UNITS` units. It gives up early if the progress shows that the work will not
 * fit.
 */
function runFirstSlice<T>(computation: Computation<T>): IteratorResult<number, T> {
  for (let units = UNITS_PER_YIELD; ; units += UNITS_PER_YIELD) {
    const progress = computation.next();
    if (progress.done || units > FIRST_SLICE_UNITS) return progress;
    if (units === SAMPLE_UNITS && progress.value < MIN_SAMPLE_PERCENT) return progress;
  }
}

/**
 * Works for `SLICE_MS`. A computation that is about to do one large, indivisible piece yields 100 %, which ends the
 * slice at once.
 */
function runLaterSlice<T>(computation: Computation<T>): IteratorResult<number, T> {
  const deadline = performance.now() + SLICE_MS;
  let progress = computation.next(deadline);
  while (!progress.done && progress.value < 100 && performance.now() < deadline) progress = computation.next(deadline);
  return progress;
}

function* storedRun(engine: Engine, request: OpenRequest): Computation<Run> {
  const run = yield* runWithWrittenActs(engine, request);
  if (run !== null) return run;
  const { text, userActions, session, ...brokenLines } = yield* openPlayablePart(engine, request);
  return new Run(engine, text, userActions, session, brokenLines);
}

function* openRun(creation: Computation<Run>, time: number): Computation<OpenResult> {
  try {
    const run = yield* creation;
    return { run: yield* freeOnFailure(run, prepareRun(run, time)) };
  } catch (error) {
    if (isStoryError(error)) return { error };
    throw error;
  }
}

/**
 * Loads a run, plays it on to a time (µs), and fills the caches that its first picture needs, each in a slice of its
 * own.
 */
export function* prepareRun(run: Run, time: number): Computation {
  yield* run.load();
  if (time > 0 && run.failedLine === null) yield* run.extendInSlices(time);
  yield 100;
  const { timeline } = run; // The getter reads the timeline from the engine and caches it.
  yield 100;
  groupMoments(timeline, timeline.end); // Called only to fill its cache.
  yield 100;
}
