// An engine session, with the story and actions needed to rebuild it in a fresh engine.

import { type Engine, isStoryError, type PendingRun, type Session } from '../engine/engine';
import type { NextTimer, Printed } from '../engine/explain';
import { mergeTimeline, type Timeline } from '../engine/timeline';
import type { ActMark, Board, Mark, MomentKindView, RunExtension, ScheduledEvent } from '../engine/view';
import type { Viewport } from '../engine/viewport';
import { emptyViewport } from '../engine/viewport';
import { userActsAfter, lastUserAct } from './branch';
import { freeOnFailure, opening, PIECE, reaching, runToEnd, trying, type Work } from './work';

export interface Act {
  position: number;
  /** Null for an undo to this position. */
  line: string | null;
}

/** What a run can be rebuilt from: its story and the user's actions. */
export interface RunSource {
  text: string;
  userActsText: string;
}

/** The engine call in progress: a line at a position, or playing until a time (µs). */
export type EngineCall = TriedLine | { until: number };
type TriedLine = { position: number; line: string };

/** How far event pace searches for the next moment (µs of model time). */
export const LOOK_AHEAD = 360_000_000;
/** One slice of that search. It starts short, as a moment is usually near, but long enough to detect a dense stretch. */
const MIN_SLICE_MICROS = 5_000_000;
const MAX_SLICE_MICROS = 20_000_000;

/** An act that has been played on a copy of the run. */
export interface PlayedAct extends TriedLine {
  copy: PendingRun;
}

export class Run {
  #engine: Engine;
  readonly story: string;
  /** Actions that came with the story, as from a link. */
  readonly #byHand: string;
  /** Null while the run is unloaded. It is then replayed when it is next needed. */
  #loadedSession: Session | null;
  /** How far it had been played when it was unloaded. */
  #playedPosition = 0;
  /** What `byHand` gave when it was unloaded. Null if the session was lost in a panic instead. */
  #savedByHand: string | null = null;
  /** A clone that is played on in search of a moment. It becomes the run if one is found. */
  #ahead: { session: Session; played: RunExtension } | null = null;
  #timeline: Timeline | null = null;
  /** The cached time line is valid up to this position. */
  #timelineValidUntil = 0;
  #board: Board | null = null;
  #viewport: Viewport | null = null;
  #acts: readonly Act[] = [];
  #momentKinds: readonly MomentKindView[] | null = null;
  /** The run has reached its limit, or nothing is scheduled. */
  isOver = false;
  /** The call during which the engine panicked. The next call replaces it. */
  pendingCall: EngineCall | null = null;

  constructor(engine: Engine, story: string, byHand = '', session: Session | null = engine.open(story, byHand)) {
    this.#engine = engine;
    this.story = story;
    this.#byHand = byHand;
    this.#loadedSession = session;
  }

  /** A run that is computed only when it is needed, from what `saved` gave. */
  static unloaded(engine: Engine, story: string, { byHand, played }: ReturnType<Run['saved']>): Run {
    const run = new Run(engine, story, byHand, null);
    run.#playedPosition = played;
    run.#savedByHand = byHand;
    return run;
  }

  /** What is needed besides the story to rebuild this run. An unloaded run stays unloaded. */
  saved(): { byHand: string; played: number } {
    if (this.#loadedSession === null && this.#savedByHand !== null)
      return { byHand: this.#savedByHand, played: this.#playedPosition };
    return { byHand: this.userActsText(), played: this.timeline.end.position };
  }

  /** An independent copy of the run. */
  fork(): Run {
    const fork = new Run(this.#engine, this.story, this.#byHand, this.session.fork());
    fork.#acts = this.#acts;
    fork.#timeline = this.timeline;
    fork.#timelineValidUntil = this.#timelineValidUntil;
    return fork;
  }

  get acts(): readonly Act[] {
    return this.#acts;
  }

  /**
   * The first line of the user's last action. One press of a button can run several lines. A run that was opened from text
   * does not know which belong together, and has one action for each.
   */
  get lastAction(): ActMark | undefined {
    const last = lastUserAct(this.timeline);
    const action = this.#acts.findLast(({ position, line }) => line !== null && position < (last?.position ?? 0));
    return action === undefined ? last : userActsAfter(this.timeline, action.position)[0];
  }

  get timeline(): Timeline {
    if (this.#timeline === null || this.#timelineValidUntil < Number.POSITIVE_INFINITY) {
      this.#timeline = this.#readTimeline(this.session, this.#timeline, this.#timelineValidUntil);
      this.#timelineValidUntil = Number.POSITIVE_INFINITY;
    }
    return this.#timeline;
  }

  /** Cached until the position or the request changes. */
  board(position: number, viewport: Viewport): Board {
    if (this.#board?.position !== position || this.#viewport !== viewport) {
      this.#board = this.session.board(position, viewport);
      this.#viewport = viewport;
    }
    return this.#board;
  }

  /** The last position whose time is not after `time`, clamped to the positions `least` to `most`. */
  positionAt(time: number, least: number, most: number): number {
    if (least >= most) return least;
    return Math.min(most, Math.max(least, this.session.positionAt(Math.floor(time)).position));
  }

  /** The last position of what has been played whose time is not after `time`. The session then stands there. */
  positionAtTime(time: number): number {
    return Math.max(this.timeline.begin.position, this.session.positionAt(Math.floor(time)).position);
  }

  /** Whether the position can be shown: a reel does not have every one. */
  holds(position: number): boolean {
    return this.session.hasPosition?.(position) ?? true;
  }

  /** Clamps a time to the span that a position covers. On a reel the next position may be missing. */
  within(position: number, time: number): number {
    const lasts = this.session.validUntil?.(position);
    return lasts === undefined ? time : Math.min(time, lasts - 1);
  }

  /** Empty if the line names something that does not exist at this position. */
  print(line: string): Printed[] {
    try {
      return this.session.print(line);
    } catch (error) {
      if (isStoryError(error)) return [];
      throw error;
    }
  }

  /** The pending timers at a place, and the most notable one in words. */
  scheduledAfter({ position, time }: Mark): { scheduled: ScheduledEvent[]; next: NextTimer | null } {
    this.board(position, this.#viewport ?? emptyViewport);
    this.#board = null;
    return { scheduled: this.session.scheduled(), next: this.session.nextTimer(time) };
  }

  digest(position: number): string {
    // Planning moves the session, so seek back even if the board is cached.
    this.session.board(position, emptyViewport);
    return this.session.digest();
  }

  /** The outcome digest at a place, and how many later positions have the same time. */
  outcomeAt({ position, time }: Mark): { outcome: string; back: number } {
    const last = this.session.positionAt(Math.floor(time)).position;
    // `positionAt` moved the session, so seek back even if the board is cached.
    this.session.board(position, emptyViewport);
    return { outcome: this.session.outcomeDigest(), back: Math.max(0, last - position) };
  }

  /** All the user's actions, including those that came with a link. */
  userActsText(): string {
    return this.session.byHand();
  }

  /** Plays a line on a copy, for `adopt`. Throws a `StoryError` if the line is wrong. */
  *trying(position: number, line: string): Work<PlayedAct> {
    const session = this.session;
    let panicked = false;
    try {
      return { position, line, copy: yield* trying(session, position, line) };
    } catch (error) {
      panicked = !isStoryError(error);
      throw error;
    } finally {
      this.pendingCall = panicked ? { position, line } : null;
    }
  }

  /** Makes an act that was played on a copy part of this run, in place of any later acts. */
  adopt({ position, line, copy }: PlayedAct): Mark {
    this.forgetAhead();
    const end = this.#recordingCall({ position, line }, (session) => session.finishAct(position, copy));
    this.#acts = [...this.#acts.filter((before) => before.position < position), { position, line }];
    this.#changedFrom(position);
    return end;
  }

  /** Goes back to a position, as if nothing had been done after it. */
  undoTo(position: number): void {
    this.forgetAhead();
    const end = this.session.undoTo(position);
    this.#acts = [...this.#acts.filter((before) => before.position < position), { position, line: null }];
    this.#changedFrom(Math.min(position, end.position));
  }

  // ── panics ──

  /** Runs an engine call, and leaves it in `pendingCall` if the engine panics. */
  #recordingCall<T>(tried: EngineCall, work: (session: Session) => T): T {
    const session = this.session;
    this.pendingCall = tried;
    try {
      const done = work(session);
      this.pendingCall = null;
      return done;
    } catch (error) {
      if (isStoryError(error)) this.pendingCall = null;
      throw error;
    }
  }

  /** The user's actions, followed by the line that caused the panic. */
  userActsTextWith({ position, line }: TriedLine): string {
    const fork = this.session.fork();
    // Run a harmless line instead, to get the `run to` line that leads to the position.
    fork.act(position, 'label tried-here');
    const lines = fork.byHand().split('\n');
    fork.free();
    return [...lines.slice(0, -1), line].join('\n');
  }

  // ── past the end ──

  /** Extends the run by this much model time. False if nothing is scheduled or the run is at its limit. */
  playOn(micros: number): boolean {
    const { end } = this.timeline;
    return this.#extend(end, end.time + micros).end.position > end.position;
  }

  /** Plays from the run's end towards a time (µs), for a bounded number of steps. */
  #extend(end: Mark, until: number): RunExtension {
    this.forgetAhead();
    const played = this.#recordingCall({ until }, (session) => session.runOn(Math.max(0, until - end.time)));
    this.#changedFrom(end.position);
    this.isOver = played.over;
    return played;
  }

  /** Plays on until a time (µs) has come, or until nothing is scheduled before it. Returns the nearest place in the run. */
  extendToTime(time: number): Mark {
    runToEnd(this.reachingTime(time));
    const { begin, end } = this.timeline;
    const at = Math.min(Math.max(begin.time, time), end.time);
    return { position: this.positionAtTime(at), time: at };
  }

  *reachingTime(time: number): Work {
    const { end: from } = this.timeline;
    let played: RunExtension = { end: from, time: from.time, over: false };
    // The stride (µs) adapts, so that each takes about one piece of work.
    for (let stride = 100_000; played.time < time && !played.over; ) {
      const { end } = played;
      played = this.#extend(end, Math.ceil(Math.min(time, played.time + stride)));
      const steps = played.end.position - end.position;
      stride = steps < PIECE ? 2 * stride : Math.ceil((stride * PIECE) / steps);
      if (steps > PIECE / 2) yield Math.floor((100 * (played.time - from.time)) / (time - from.time));
    }
  }

  /** Computes the run up to `position`, or to its end if that comes first. */
  extendToPosition(position: number): void {
    const before = this.timeline.end.position;
    if (position <= before) return;
    this.forgetAhead();
    let played = this.session.reach(position);
    while (played.end.position < position && !played.over) played = this.session.reach(position);
    this.#changedFrom(before);
    this.isOver = played.over;
  }

  /**
   * Searches one more, longer slice past the end, on a copy of the run. Returns the copy's time line, or null when the
   * search is exhausted.
   */
  lookAhead(): Timeline | null {
    const { end } = this.timeline;
    this.#ahead ??= { session: this.session.fork(), played: { end, time: end.time, over: false } };
    const { session, played } = this.#ahead;
    const looked = played.time - end.time;
    if (played.over || looked >= LOOK_AHEAD) return null;
    const piece = Math.min(LOOK_AHEAD, looked + Math.min(MAX_SLICE_MICROS, Math.max(MIN_SLICE_MICROS, looked)));
    const until = end.time + piece;
    // The last step may lie before the time that was played.
    this.#ahead.played = this.#recordingCall({ until }, () => session.runOn(until - played.end.time));
    return this.#readTimeline(session, this.timeline, end.position);
  }

  /** Adopts the copy that searched ahead as the run. */
  keepAhead(): void {
    if (this.#ahead === null) return;
    const before = this.timeline.end.position;
    free(this.session);
    this.#loadedSession = this.#ahead.session;
    const { over } = this.#ahead.played;
    this.#ahead = null;
    this.#changedFrom(before);
    this.isOver = over;
  }

  forgetAhead(): void {
    if (this.#ahead !== null) free(this.#ahead.session);
    this.#ahead = null;
  }

  // ── from one engine to the next ──

  /** From a reel to the engine. */
  moveTo(engine: Engine): void {
    this.#engine = engine;
    this.#playedPosition = this.timeline.end.position;
    this.rebuild();
  }

  /** Replays the story and its actions in a fresh engine. */
  rebuild(): void {
    this.dropSession();
    runToEnd(this.loading());
  }

  /** Forgets the session without freeing it, as after a panic. */
  dropSession(): void {
    if (this.#loadedSession !== null) this.#savedByHand = null;
    this.#ahead = null;
    this.#loadedSession = null;
    this.#changedFrom(0);
    this.#timeline = null;
  }

  /** Frees the session. It is replayed when next needed. */
  unload(): void {
    if (this.#loadedSession === null) return;
    const { byHand, played } = this.saved();
    this.free();
    this.dropSession();
    this.#playedPosition = played;
    this.#savedByHand = byHand;
  }

  /** Replays the run first if it is unloaded. Callers may read the session, but change it only through this class. */
  get session(): Session {
    return this.#loadedSession ?? runToEnd(this.loading());
  }

  /** Replays an unloaded run. If that is cancelled, it stays unloaded. */
  *loading(): Work<Session> {
    if (this.#loadedSession === null) {
      const session = yield* opening(this.#engine, [this.story, this.#byHand]);
      this.#loadedSession = yield* freeOnFailure(session, this.#replaying(session));
    }
    return this.#loadedSession;
  }

  *#replaying(session: Session): Work {
    for (const { position, line } of this.#acts) {
      yield* reaching(session, position);
      if (line === null) session.undoTo(position);
      else session.finishAct(position, yield* trying(session, position, line));
    }
    yield* reaching(session, this.#playedPosition);
  }

  free(): void {
    this.forgetAhead();
    if (this.#loadedSession !== null) free(this.#loadedSession);
  }

  /** Invalidates what is cached after this position. */
  #changedFrom(position: number): void {
    this.isOver = false;
    this.#timelineValidUntil = Math.min(this.#timelineValidUntil, position);
    this.#board = null;
  }

  #readTimeline(session: Session, known: Timeline | null, from: number): Timeline {
    this.#momentKinds ??= this.#engine.momentKinds();
    return mergeTimeline(known, session.timeline(from), from, this.#momentKinds);
  }
}

function free(session: Session): void {
  try {
    // Every method throws on a session from before a restart, except `free`, which would corrupt the new instance's memory.
    // So this harmless call is a probe: if it throws, `free` is skipped.
    session.partitionFor('', '');
    session.free();
  } catch {
    // The engine panicked, so the session is gone already.
  }
}
