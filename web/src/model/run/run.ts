// A run is a story played together with the user's acts. Its session is its instance in the engine. This class rebuilds
// the session when the engine takes over from a reel, after a panic of the engine, and after it was unloaded to save
// memory. A run is computed only up to its end; the `extend…` methods compute more. Generator methods yield often, so
// that the page can draw.
//
// A `Place` is a position with its model time (µs).

import { type Engine, isStoryError, type PendingRun, type Session } from '../../engine/engine';
import { mergeTimeline, type Timeline } from '../../engine/timeline';
import type { ActView, Board, FailedLine, MomentKindView, Place, RunExtension } from '../../engine/view';
import { emptyViewport, type Viewport } from '../../engine/viewport';
import { lastUserAct, userActsAfter } from './branch';
import {
  type Computation,
  freeOnFailure,
  openPlayablePart,
  playOnCopy,
  runToEnd,
  UNITS_PER_YIELD,
} from './computation';

/** What a run can be opened from: its story, and the user's acts as `Session.userActsText` writes them. */
export interface RunSource {
  text: string;
  userActsText: string;
}

/**
 * The stored form of a run, whose names are fixed: `byHand` is the user's acts as text, and `played` the position of
 * its end.
 */
export type SavedRun = { byHand: string; played: number };

type LineAtPosition = { position: number; line: string };
/** A call that changes the run: a story line at a position, or playing until a time. */
export type EngineCall = LineAtPosition | { until: number };
/** An act that has been played on a copy of the run. */
export type PlayedAct = LineAtPosition & { copy: PendingRun };

/** How far past its end a run is searched for the next moment. */
export const MAX_SEARCH_MICROS = 360_000_000;
/**
 * That search is done in slices of this much model time. They start short, because a moment is usually near, and then
 * grow.
 */
const MIN_SLICE_MICROS = 5_000_000;
const MAX_SLICE_MICROS = 20_000_000;
export type SearchResult = 'found' | 'not-yet' | 'nothing';

export class Run {
  /** Null while the run is unloaded. It is then replayed when it is next needed. */
  #loadedSession: Session | null;
  /** What the user has done since the run was opened. A null line is an undo to that position. */
  #changes: readonly { position: number; line: string | null }[] = [];
  /** A replay computes at least up to this position. */
  #replayEnd = 0;
  /** Lets an unloaded run be saved without a replay. Null if the session was lost in a panic instead. */
  #savedUserActsText: string | null = null;
  /** A fork that is played on in search of a moment, and how far it has come. */
  #search: { session: Session; progress: RunExtension } | null = null;
  #cachedTimeline: Timeline | null = null;
  /** The position from which the cached time line is out of date. Infinity if it is current. */
  #timelineStaleFrom = 0;
  #cachedBoard: { board: Board; viewport: Viewport } | null = null;
  #momentKinds: readonly MomentKindView[] | null = null;
  /** The run has reached its limit, or nothing is scheduled. */
  cannotExtend = false;
  /** The call during which the engine panicked, until the run is rebuilt. */
  failedCall: EngineCall | null = null;
  /** The line of a link or of saved work that no longer holds. The run ends before it. */
  failedLine: FailedLine | null = null;

  /** `initialActsText` has the user's acts that come with the story, as from a link. */
  constructor(
    private engine: Engine,
    public story: string,
    private initialActsText = '',
    session: Session | null = engine.open(story, initialActsText),
  ) {
    this.#loadedSession = session;
  }

  /** A run that is computed only when it is needed. */
  static fromSaved(engine: Engine, story: string, { byHand, played }: SavedRun): Run {
    const run = new Run(engine, story, byHand, null);
    [run.#savedUserActsText, run.#replayEnd] = [byHand, played];
    return run;
  }

  /** An unloaded run stays unloaded. */
  toSaved(): SavedRun {
    if (this.#loadedSession === null && this.#savedUserActsText !== null)
      return { byHand: this.#savedUserActsText, played: this.#replayEnd };
    return { byHand: this.session.userActsText(), played: this.timeline.end.position };
  }

  fork(): Run {
    const fork = new Run(this.engine, this.story, this.initialActsText, this.session.fork());
    fork.#changes = this.#changes;
    fork.#cachedTimeline = this.timeline;
    fork.#timelineStaleFrom = Number.POSITIVE_INFINITY;
    return fork;
  }

  /** Whether the user has acted or undone something since the run was opened. */
  get isChanged(): boolean {
    return this.#changes.length > 0;
  }

  /** Replays the run first if it is unloaded. Callers may read the session, but change it only through this class. */
  get session(): Session {
    return this.#loadedSession ?? runToEnd(this.load());
  }

  get timeline(): Timeline {
    if (this.#cachedTimeline === null || Number.isFinite(this.#timelineStaleFrom)) {
      this.#cachedTimeline = this.#readTimeline(this.session, this.#timelineStaleFrom);
      this.#timelineStaleFrom = Number.POSITIVE_INFINITY;
    }
    return this.#cachedTimeline;
  }

  /** The cached time line up to the position `from`, followed by that of `session`. */
  #readTimeline(session: Session, from: number): Timeline {
    this.#momentKinds ??= this.engine.momentKinds();
    return mergeTimeline(this.#cachedTimeline, session.timeline(from), from, this.#momentKinds);
  }

  /**
   * The first act that undo removes. One press of a button can cause several acts, which are undone together. The
   * user's acts that came as text, as from a link, are undone one at a time, because the text does not say which of
   * them belong together.
   */
  get actToUndo(): ActView | undefined {
    const lastAct = lastUserAct(this.timeline);
    const change = this.#changes.findLast(({ position, line }) => line !== null && position < (lastAct?.position ?? 0));
    return change === undefined ? lastAct : userActsAfter(this.timeline, change.position)[0];
  }

  /** Cached until the position, the viewport or the run changes. */
  board(position: number, viewport: Viewport): Board {
    if (this.#cachedBoard?.board.position !== position || this.#cachedBoard.viewport !== viewport)
      this.#cachedBoard = { board: this.session.board(position, viewport), viewport };
    return this.#cachedBoard.board;
  }

  /** The last position whose time is not after `time`, clamped to a range of positions. */
  positionAtTimeWithin(time: number, minPosition: number, maxPosition: number): number {
    if (minPosition >= maxPosition) return minPosition;
    return Math.min(maxPosition, Math.max(minPosition, this.session.positionAt(Math.floor(time)).position));
  }

  /** The last position whose time is not after `time`, from the story's begin to the run's end. */
  positionAtTime(time: number): number {
    return this.positionAtTimeWithin(time, this.timeline.begin.position, Number.POSITIVE_INFINITY);
  }

  /**
   * Limits a time to the last µs at which the board at `position` is valid. Only a reel has such a limit: it may lack
   * the next board.
   */
  clampTime(position: number, time: number): number {
    return Math.min(time, (this.session.validUntil?.(position) ?? Number.POSITIVE_INFINITY) - 1);
  }

  /**
   * A place that was stored, perhaps by a version that took another number of steps. Its time decides, and its position
   * only among the steps of that time.
   */
  placeOfStored({ position, time }: Place): Place {
    const { end } = this.timeline;
    if (this.failedLine !== null && time >= end.time) return end;
    const timeAt = (position: number) => this.session.board(position, emptyViewport).time;
    const isTooLate = position > end.position || timeAt(position) > time;
    const isTooEarly = position < end.position && timeAt(position + 1) < time;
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
    this.#recordChange(position, line);
    return end;
  }

  /** Goes back to a position, as if nothing had been done after it. */
  undoTo(position: number): void {
    this.#invalidateFrom(this.session.undoTo(position).position);
    this.#recordChange(position, null);
  }

  #recordChange(position: number, line: string | null): void {
    this.#changes = [...this.#changes.filter((change) => change.position < position), { position, line }];
    this.#invalidateFrom(position);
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
    this.#timelineStaleFrom = Math.min(this.#timelineStaleFrom, position);
    this.#cachedBoard = null;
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
    for (let strideMicros = 100_000; progress.time < time && !progress.over; ) {
      const { end } = progress;
      progress = this.#extend(end, Math.ceil(Math.min(time, progress.time + strideMicros)));
      const steps = progress.end.position - end.position;
      strideMicros = steps < UNITS_PER_YIELD ? 2 * strideMicros : Math.ceil((strideMicros * UNITS_PER_YIELD) / steps);
      if (steps > UNITS_PER_YIELD / 2) yield Math.floor((100 * (progress.time - start.time)) / (time - start.time));
    }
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
    this.#search ??= { session: this.session.fork(), progress: { end, time: end.time, over: false } };
    const { session, progress } = this.#search;
    const searchedMicros = progress.time - end.time;
    if (progress.over || searchedMicros >= MAX_SEARCH_MICROS) {
      this.cancelSearch();
      return 'nothing';
    }
    const sliceMicros = Math.min(MAX_SLICE_MICROS, Math.max(MIN_SLICE_MICROS, searchedMicros));
    const until = end.time + Math.min(MAX_SEARCH_MICROS, searchedMicros + sliceMicros);
    // `extendBy` counts from the last step, which may lie before the time that the search has reached.
    this.#search.progress = this.#callEngine({ until }, () => session.extendBy(until - progress.end.time));
    if (!hasNewMoment(this.#readTimeline(session, end.position))) return 'not-yet';
    // After this swap, cancelling the search frees the old session.
    [this.#loadedSession, this.#search.session] = [session, this.session];
    this.#invalidateFrom(end.position, this.#search.progress.over);
    return 'found';
  }

  cancelSearch(): void {
    freeSession(this.#search?.session);
    this.#search = null;
  }

  /** Moves the run from a reel to the engine. */
  moveTo(engine: Engine): void {
    this.engine = engine;
    this.#replayEnd = this.timeline.end.position;
    this.dropSession();
  }

  /** Forgets the session without freeing it, as after a panic. It is replayed when next needed. */
  dropSession(): void {
    if (this.#loadedSession !== null) this.#savedUserActsText = null;
    this.#search = this.#loadedSession = this.#cachedTimeline = this.failedCall = null;
    this.#invalidateFrom(0);
  }

  /** Frees the session. It is replayed when next needed. */
  unload(): void {
    if (this.#loadedSession === null) return;
    const { byHand, played } = this.toSaved();
    this.free();
    this.dropSession();
    [this.#savedUserActsText, this.#replayEnd] = [byHand, played];
  }

  /** Replays an unloaded run. If that is cancelled, it stays unloaded. */
  *load(): Computation<Session> {
    if (this.#loadedSession !== null) return this.#loadedSession;
    const { session, text, userActions, failed } = yield* openPlayablePart(this.engine, [
      this.story,
      this.initialActsText,
    ]);
    this.story = text;
    this.initialActsText = userActions;
    if (failed !== null) [this.failedLine, this.#replayEnd] = [failed, 0];
    this.#loadedSession = yield* freeOnFailure(session, this.#replayChanges(session));
    return session;
  }

  *#replayChanges(session: Session): Computation {
    for (const { position, line } of this.#changes) {
      yield* computeUpTo(session, position);
      if (line === null) session.undoTo(position);
      else session.finishAct(position, yield* playOnCopy(session, position, line));
    }
    yield* computeUpTo(session, this.#replayEnd);
  }

  free(): void {
    this.cancelSearch();
    freeSession(this.#loadedSession);
  }
}

/** Computes the run up to `position`, unless it is `over` before: nothing is scheduled, or it has reached its limit. */
function* computeUpTo(session: Session, position: number): Computation {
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
