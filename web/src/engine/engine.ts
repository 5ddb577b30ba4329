// The engine's interface. crates/bindings implements it; web/test/fixtures has a small fake.

import type {
  Answer,
  Arg,
  DiagramLine,
  ExplainedLedger,
  ExplainedMetric,
  InspectorContent,
  LogLine,
  Narration,
  NextTimer,
  OutputSpan,
  Printed,
  Suggestion,
  WhatIf,
} from './explain';
import type { Question } from './question';
import type {
  Ask,
  Board,
  Challenge,
  CommandListing,
  Completion,
  ConfigListing,
  ConfigView,
  ConsoleJob,
  ConsoleReply,
  EventRule,
  Lanes,
  Ledger,
  Mark,
  MomentKindView,
  RuleListing,
  RunExtension,
  ScheduledEvent,
  StoryCompletion,
  StoryError,
  StoryListing,
  TimedEvent,
  TimelinePart,
  Verdict,
} from './view';
import type { Viewport } from './viewport';

export interface Engine {
  engineVersion(): string;
  /** The shipped stories that are known so far. See `EngineHost.library`. */
  stories(): StoryListing[];
  /** Every command of the story language, with the menus that offer it. */
  commands(): CommandListing[];
  /** Every setting of the model, by Kafka's name. */
  configs(): ConfigListing[];
  /** All errors that can be found without running the story. */
  mistakes(text: string): StoryError[];
  /**
   * Changes a setting in the story's setup: for the process `whose`, or for all brokers and the controller if that is empty.
   * An empty value restores the default. Throws a `StoryError`.
   */
  withSetting(text: string, whose: string, name: string, value: string): string;
  /** Comments out the story's `expect` lines. */
  withoutExpectations(text: string): string;
  /** Changes the `cluster` line; `combined` runs the controllers in the brokers' processes. */
  withControllers(text: string, count: number, combined: boolean): string;
  /** What can be changed in a run, given as `Session.text`, and the comparison for a change such as `acks=all`, if one is given. */
  whatIf(text: string, change: string): WhatIf;
  /** Whether the story describes somebody's own cluster under its real names. */
  hasPastedNames(text: string): boolean;
  /** The story and the user's actions with those real names replaced. */
  withReplacedNames(text: string, byHand: string): [text: string, byHand: string];
  /** Completions at the end of a story that is cut off at the caret. */
  complete(text: string): StoryCompletion;
  /** The styled pieces of each line. `errors` has a line and a column for each word to mark. */
  highlight(text: string, errors: Uint32Array): [style: string, text: string][][];
  /** Whether the story describes an existing cluster, as those of Your cluster do. */
  isImported(text: string): boolean;
  storySummary(text: string): string;
  /** Kafka's safety rules that a run may switch off. */
  rules(): RuleListing[];
  /** The rules that events follow; each event names its own. */
  eventRules(): EventRule[];
  /** Every kind of moment. A time line refers to them by index. */
  momentKinds(): MomentKindView[];
  /** The kinds of traffic that a network fault can be limited to: `fetch`, `heartbeat`, … */
  purposes(): string[];
  /** Throws when no story has that name. */
  storyText(name: string): string;
  /**
   * Runs the story, then the user's actions as `Session.byHand` wrote them, then on to `until` (µs since `begin`). Throws a
   * `StoryError` for a wrong story, or when the run needs more than `mostWork`. A unit of work is one step of a small
   * cluster. The work of a story that `isShipped` does not count.
   */
  open(text: string, byHand?: string, until?: number, mostWork?: number, isShipped?: boolean): Session;
  /** Like `open`, but the caller plays it slice by slice. A reel has nothing to compute and lacks it. */
  startOpening?(...request: Parameters<Engine['open']>): PendingRun;
  /** A new shell for the console. A reel lacks it. */
  startShell?(): Shell;
}

/** A story or an act that the engine is still computing. */
export interface PendingRun {
  /** Plays about `work` steps, and returns whether it has finished. Throws a `StoryError`. */
  advance(work: number): boolean;
  /** Like `advance`, but plays until `performance.now()` reaches the deadline. */
  advanceUntil(deadline: number): boolean;
  /** In percent. */
  progress(): number;
  /** Plays whatever is left, and frees this object. */
  finish(): Session;
  free(): void;
}

/** One run. A position is the number of steps applied; several positions may share a microsecond. */
export interface Session {
  /** Reels only: whether this position was recorded. */
  holds?(position: number): boolean;
  /** Reels only: the time (µs) of the next position, if that was not recorded. */
  lasts?(position: number): number;
  /** Reels only: the one place at which this line can be done, if it was recorded. */
  placeOfRecorded?(line: string): Mark | null;
  /** The time line from a position on. `mergeTimeline` appends it to the earlier part. */
  timeline(from: number): TimelinePart;
  /**
   * A lane is one partition's history along the time line; a client mark is a client's event on it.
   * Returns the lanes of the partitions with these indexes: everything for `full`, only leader and ISR for `others`. `edges` are the
   * bounds of the drawn columns as pairs of time and position; changes within a column are merged, and without edges none
   * are. Client marks within `perMark` columns are merged.
   */
  lanes(edges: Float64Array, perMark: number, full: Uint32Array, others: Uint32Array): Lanes;
  /** The earliest pending timer of each kind, soonest first, at the position last passed to `board`. */
  scheduled(): ScheduledEvent[];
  /** The most notable of those timers, in words. `now` is the time on screen (µs). */
  nextTimer(now: number): NextTimer | null;
  /** An independent copy of the run. */
  fork(): Session;
  /** Seeks to a position and returns the requested part of its state. */
  board(position: number, viewport: Viewport): Board;
  /** The last position whose time is not after `time` (µs), within what has been played. */
  positionAt(time: number): Mark;
  /** The last `count` events up to and including the position, oldest first. */
  happened(position: number, count: number): TimedEvent[];
  /** The same events as lines of the log. */
  log(position: number, count: number): LogLine[];
  /** The lines of the text export for the steps after `from` and up to `to`. */
  exportText(from: number, to: number): Arg[];
  /** The same interval as the statements of a sequence diagram. `routine` adds heartbeats, idle fetches and the like. */
  exportDiagram(from: number, to: number, routine: boolean): DiagramLine[];
  /** The caption after the user's last act. Null while the story's own caption applies. */
  narration(position: number): Narration | null;
  /** What to try next. The engine has run it on a clone. */
  suggestion(position: number): Suggestion | null;
  /** The story's prediction questions whose outcome (`reveal`) the run has reached. A reel has none. */
  asks(): Ask[];
  /** Null if the story is no challenge. */
  challenge(): Challenge | null;
  /** Seeks to a position and evaluates the challenge there. Null if the story is no challenge. */
  judge(position: number): Verdict | null;
  /** All explicit settings at the position last passed to `board`. */
  configs(): ConfigView[];
  /** The partition that a record with this key goes to, by the hash of the key; undefined for an unknown topic. */
  partitionFor(topic: string, key: string): number | undefined;
  /** The chain of causes that answers a question, at the position last passed to `board`. */
  answer(question: Question): Answer | null;
  /** What the inspector shows of an `Entity`, and the questions about it. Null on a reel. */
  inspect(position: number, viewport: Viewport, entity: { kind: string }): InspectorContent | null;
  /** The fate of the `newest` records sent, and of all lost or duplicated ones. */
  ledger(newest: number): Ledger;
  /** The same with its totals in words, and the history of the `n`-th record of `producer`. */
  explainLedger(newest: number, producer?: string, n?: number): ExplainedLedger;
  /** What a broker or controller reports to JMX at the position last asked for by `board`; empty while it is down. */
  explainMetrics(process: string): ExplainedMetric[];
  /**
   * The output of a story line such as `describe` at that position. An empty line gives the output of all admin commands so
   * far. Throws a `StoryError` when the line does not print. A long output keeps only its last lines, unless `inFull`.
   */
  print(line: string, inFull?: boolean): Printed[];
  /** Runs one story line at a position and drops everything after it. Returns the new end, or throws a `StoryError`. */
  act(position: number, line: string): Mark;
  /** Like `act`, but on a copy that the caller plays slice by slice. */
  startAct(position: number, line: string): PendingRun;
  /** Adopts and frees what `startAct` returned for this position. Returns the new end. */
  finishAct(position: number, act: PendingRun): Mark;
  /** Drops everything after a position. Returns the new end. */
  undoTo(position: number): Mark;
  /** Extends the run by at most `micros` of model time, and by a bounded number of steps. */
  runOn(micros: number): RunExtension;
  /** Extends the run up to a position, with the same bound on steps. */
  reach(position: number): RunExtension;
  /** The run as story text, including the user's actions. */
  text(): string;
  /** The user's actions as text, or ''. Opening the story with it reproduces this run. */
  byHand(): string;
  /** Digest of the outcome up to the position last passed to `board`, comparable across versions. 16 hex digits. */
  outcomeDigest(): string;
  /** The digest of the state at the position last asked for by `board`: 16 hex digits. */
  digest(): string;
  free(): void;
}

/** Where a command runs. `wait` is the time on screen (µs) if an action there first has to wait for it. */
export type ShellPlace = [session: Session, position: number, wait: number | undefined];

/**
 * The console's shell: Kafka's tools, files, variables and running clients. It only reads the session. A reply lists the
 * changes to the run, which the caller then makes.
 */
export interface Shell {
  /** Runs what was typed or pasted. While the run is `playing`, brokers first get a second to learn of the last change. */
  enter(...args: [...ShellPlace, text: string, playing: boolean]): ConsoleReply;
  /** Goes on with the `rest` of a reply. */
  resume(...args: [...ShellPlace, rest: string]): ConsoleReply;
  /** Stops a job; without one, the job that Ctrl+C stops. */
  stop(...args: [...ShellPlace, job: number | undefined]): ConsoleReply;
  /** The clients that run at a position, oldest first. */
  jobs(session: Session, position: number): ConsoleJob[];
  /** Without a text, whole commands to begin with. */
  complete(session: Session, position: number, beforeCursor: string | undefined): Completion;
  /** Whether Enter should add a line instead of running the text. */
  needsMore(text: string): boolean;
  annotate(output: string): OutputSpan[];
  files(): [name: string, text: string][];
  writeFile(name: string, text: string): void;
  free(): void;
}

export function isStoryError(error: unknown): error is StoryError {
  return typeof error === 'object' && error !== null && 'code' in error && 'message' in error && 'line' in error;
}

/** An engine, or a reel that stands in for it, with the means to restart it after a panic. */
export interface EngineHost {
  engine: Engine;
  /** Present while a story plays from its reel. Whatever the reel lacks has to wait for the engine. */
  recorded?: {
    /** Called when an intent is waiting for the engine. */
    engineWanted(): void;
    /** Another story is chosen; it may have a reel too. */
    storyWanted(name: string): void;
  };
  /** Present where the texts of shipped stories arrive apart from the engine. */
  library?: {
    /** Whether this story, or with null the first one, has to be downloaded before it can be opened. */
    lacks(name: string | null): boolean;
    /** Downloads a story and opens it. */
    storyWanted(name: string | null): void;
  };
  /** Starts a fresh instance. All sessions of the page are lost, and the listeners rebuild theirs. */
  restart(): void;
  onRestart(rebuild: () => void): () => void;
  /** Whether an error means that the instance is dead. */
  isDead(error: unknown): boolean;
}
