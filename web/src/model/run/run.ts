// A run in the engine: a story played together with the user's acts. It is computed only up to its end; the `extend…`
// methods compute more. Generator methods yield often, so that the page can draw.

import type { TourProgress } from '../../../types/explain';
import type { ActView, FailedLine, MomentKindView, Place, RunExtension } from '../../../types/view';
import { type Engine, isStoryError, type PendingRun, type Session } from '../../engine/engine';
import type { Frames } from '../../engine/frames';
import type { Timeline } from '../../engine/timeline';
import { emptyViewport } from '../../engine/viewport';
import type { BrokenLines } from '../../text/stored_lines';
import { type Change, firstActToUndo, joinedActsOf, withChange } from './act_record';
import { type Computation, freeSession, playOnCopy, runToEnd, UNITS_PER_YIELD } from './computation';
import { LoadedSession } from './loaded_session';
import { ReadableRun, type SavedRun } from './readable_run';
import { SearchPastEnd, type SearchResult } from './search_past_end';

/** What a run can be opened from: its story, and the user's acts as `Session.userActsText` writes them. */
export interface RunSource {
  text: string;
  userActsText: string;
}

type LineAtPosition = { position: number; line: string };
/** A call that changes the run: a story line at a position, or playing until a time. */
export type EngineCall = LineAtPosition | { until: number };
/** An act that has been played on a copy of the run. */
export type PlayedAct = LineAtPosition & { copy: PendingRun };

export class Run extends ReadableRun {
  protected readonly momentKinds: readonly MomentKindView[];
  readonly #loaded: LoadedSession;
  #search: SearchPastEnd | null = null;
  /** The run has reached its limit, or nothing is scheduled. */
  cannotExtend = false;
  /** The call during which the engine panicked, until the run is rebuilt. */
  failedCall: EngineCall | null = null;

  /** `initialActsText` has the user's acts that come with the story, as from a link. */
  constructor(
    readonly engine: Engine,
    story: string,
    initialActsText = '',
    session: Session | null = engine.open(story, initialActsText),
    brokenLines?: BrokenLines,
  ) {
    super();
    this.momentKinds = engine.momentKinds();
    this.#loaded = new LoadedSession(engine, { story, initialActsText, joinedActs: [], changes: [] }, session);
    if (brokenLines) this.#loaded.brokenLines = brokenLines;
  }

  /** A run that is computed only when it is needed. */
  static fromSaved(engine: Engine, story: string, saved: SavedRun): Run {
    const run = new Run(engine, story, saved.byHand, null);
    run.#loaded.unload(saved);
    run.joinActsAs(saved);
    return run;
  }

  /** Lets undo take back the acts that the run was opened with in the same groups as those of `saved`. */
  joinActsAs({ joinedActs = [] }: SavedRun): void {
    this.#loaded.record = { ...this.#loaded.record, joinedActs };
  }

  /** An unloaded run stays unloaded. */
  override toSaved(): SavedRun {
    return this.#loaded.saved ?? { ...super.toSaved(), joinedActs: joinedActsOf(this.#loaded.record, this.timeline) };
  }

  fork(): Run {
    const fork = new Run(this.engine, this.story, '', this.session.fork());
    fork.#loaded.record = this.#loaded.record;
    fork.shareTimelineOf(this);
    return fork;
  }

  get story(): string {
    return this.#loaded.record.story;
  }

  /** Whether the user has acted or undone something since the run was opened. */
  get isChanged(): boolean {
    return this.#loaded.record.changes.length > 0;
  }

  /** The line of a link or of saved work that no longer holds. The run ends before it. */
  get failedLine(): FailedLine | null {
    return this.brokenLines.failed;
  }

  get brokenLines(): BrokenLines {
    return this.#loaded.brokenLines;
  }

  /** Replays the run first if it is unloaded. Callers may read the session, but change it only through this class. */
  get session(): Session {
    return this.#loaded.current;
  }

  get frames(): Frames {
    return this.session;
  }

  get actToUndo(): ActView | undefined {
    return firstActToUndo(this.#loaded.record, this.timeline);
  }

  timeAt(position: number): number {
    return this.session.board(position, emptyViewport).time;
  }

  /**
   * A place that was stored, perhaps by a version that took another number of steps. Its time decides, and its position
   * only among the steps of that time.
   */
  placeOfStored({ position, time }: Place): Place {
    const { end } = this.timeline;
    if (this.failedLine !== null && time >= end.time) return end;
    const isTooLate = position > end.position || this.timeAt(position) > time;
    const isTooEarly = position < end.position && this.timeAt(position + 1) < time;
    return { position: isTooLate || isTooEarly ? this.positionAtTime(time) : position, time };
  }

  /**
   * For a link: a hash of leaders, logs and client results, and how many steps `back` the place is from the last one at
   * its time.
   */
  outcomeAt({ position, time }: Place): { outcome: string; back: number } {
    const lastAtTime = this.session.positionAt(Math.floor(time)).position;
    return { outcome: this.session.outcomeDigestAt(position), back: Math.max(0, lastAtTime - position) };
  }

  /** Plays a line on a copy, for `adopt`. Throws a `StoryError` if the line is wrong. */
  *tryAct(position: number, line: string): Computation<PlayedAct> {
    try {
      return { position, line, copy: yield* playOnCopy(this.session, position, line) };
    } catch (error) {
      if (!isStoryError(error)) this.failedCall = { position, line };
      throw error;
    }
  }

  /** Makes an act that was played on a copy part of this run, in place of any later acts. Returns the new end. */
  adopt({ position, line, copy }: PlayedAct): Place {
    const end = this.#callEngine({ position, line }, () => this.session.finishAct(position, copy));
    this.#record({ position, line });
    return end;
  }

  /** Goes back to a position, as if nothing had been done after it. */
  undoTo(position: number): void {
    this.#invalidateFrom(this.session.undoTo(position).position);
    this.#record({ position, line: null });
  }

  #record(change: Change): void {
    this.#loaded.record = withChange(this.#loaded.record, change);
    this.#invalidateFrom(change.position);
  }

  /** Does `work`, and leaves `call` in `failedCall` if the engine panics. */
  #callEngine<T>(call: EngineCall, work: () => T): T {
    try {
      return work();
    } catch (error) {
      if (!isStoryError(error)) this.failedCall = call;
      throw error;
    }
  }

  #invalidateFrom(position: number, cannotExtend = false): void {
    this.cancelSearch();
    this.cannotExtend = cannotExtend;
    this.forgetFrom(position);
  }

  /** Extends the run by this much model time. False if nothing is scheduled or the run is at its limit. */
  extendBy(micros: number): boolean {
    const { end } = this.timeline;
    return this.#extend(end, end.time + micros).end.position > end.position;
  }

  /**
   * Plays from the run's end towards the time `until`, for a bounded number of steps. The result is `over` if the run
   * cannot go on.
   */
  #extend(end: Place, until: number): RunExtension {
    const extension = this.#callEngine({ until }, () => this.session.extendBy(Math.max(0, until - end.time)));
    this.#invalidateFrom(end.position, extension.over);
    return extension;
  }

  /** Plays on until a time has come, or until nothing is scheduled before it. Returns the nearest place in the run. */
  extendToTime(time: number): Place {
    runToEnd(this.extendInSlices(time));
    const { begin, end } = this.timeline;
    const nearestTime = Math.min(Math.max(begin.time, time), end.time);
    return { position: this.positionAtTime(nearestTime), time: nearestTime };
  }

  *extendInSlices(time: number): Computation {
    const { end: start } = this.timeline;
    let progress: RunExtension = { end: start, time: start.time, over: false };
    // A step is about one unit of work. The stride adapts, so that a round does the work allowed between two yields of
    // the progress.
    for (let strideMicros = 100_000; progress.time < time && !progress.over;) {
      const { end } = progress;
      progress = this.#extend(end, Math.ceil(Math.min(time, progress.time + strideMicros)));
      const steps = progress.end.position - end.position;
      strideMicros = steps < UNITS_PER_YIELD ? 2 * strideMicros : Math.ceil((strideMicros * UNITS_PER_YIELD) / steps);
      if (steps > UNITS_PER_YIELD / 2) yield Math.floor((100 * (progress.time - start.time)) / (time - start.time));
    }
  }

  /** Extends the run a little past a position, and says whether the tour offers a step on its way to a lesson. */
  playTowardsStep(position: number, lesson: number): TourProgress {
    const progress = this.session.playTowardsStep(position, lesson);
    this.#invalidateFrom(position);
    return progress;
  }

  /** Computes the run up to `position`, or until it is over. */
  extendToPosition(position: number): void {
    const oldEnd = this.timeline.end.position;
    if (position <= oldEnd) return;
    let progress = this.session.extendToPosition(position);
    while (progress.end.position < position && !progress.over) progress = this.session.extendToPosition(position);
    this.#invalidateFrom(oldEnd, progress.over);
  }

  /**
   * Plays the next slice past the end, on a fork. The fork replaces the run once `hasNewMoment` is true of its time
   * line.
   */
  searchPastEnd(hasNewMoment: (timeline: Timeline) => boolean): SearchResult {
    const { end } = this.timeline;
    const search = this.#search ?? new SearchPastEnd(this.session.fork(), end);
    this.#search = search;
    const until = search.nextSliceEnd;
    if (until === null) {
      this.cancelSearch();
      return 'nothing';
    }
    this.#callEngine({ until }, () => search.playUntil(until));
    if (!hasNewMoment(this.timelineWith(search.fork, end.position))) return 'not-yet';
    this.#loaded.replaceWith(search.fork);
    this.#search = null;
    this.#invalidateFrom(end.position, search.isOver);
    return 'found';
  }

  cancelSearch(): void {
    freeSession(this.#search?.fork);
    this.#search = null;
  }

  /** Replays an unloaded run. If that is cancelled, it stays unloaded. */
  load(): Computation<Session> {
    return this.#loaded.load();
  }

  /** Frees the session. It is replayed when next needed. */
  unload(): void {
    if (!this.#loaded.isLoaded) return;
    this.#loaded.unload(this.toSaved());
    this.#invalidateFrom(0);
  }

  /** Forgets the session without freeing it, as after a panic. It is replayed when next needed. */
  dropSession(): void {
    this.#loaded.drop();
    this.#search = this.failedCall = null;
    this.#invalidateFrom(0);
  }

  override free(): void {
    this.cancelSearch();
    this.#loaded.free();
  }
}
