// The engine's interface. crates/bindings implements it in Rust, and web/test/fixtures has a small fake. While the
// engine is loading, a reel implements part of it; see reel_engine.ts. Times are in µs of model time, and a `Place` is
// a position with its time. `begin` is the point at which a story starts to be shown. Each `free` method releases its
// object's WebAssembly memory.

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
  MomentKindView,
  Place,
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
  /** The shipped stories that are known so far. See `EngineHost.storyLibrary`. */
  stories(): StoryListing[];
  /** Every command of the story language, with the menus that offer it. */
  commands(): CommandListing[];
  /** Every setting of the model, by Kafka's name. */
  configs(): ConfigListing[];
  /** Parses a story's text and returns all errors that can be found without running it. Empty if there are none. */
  findErrors(text: string): StoryError[];
  /**
   * Changes a setting in the story's setup: for the process `processName`, or for all brokers and the controller if
   * that is empty. An empty value restores the default. Throws a `StoryError`.
   */
  withSetting(text: string, processName: string, name: string, value: string): string;
  /** Comments out the story's `expect` lines. */
  withoutExpectations(text: string): string;
  /** Changes the `cluster` line; `combined` runs the controllers in the brokers' processes. */
  withControllers(text: string, count: number, combined: boolean): string;
  /**
   * Lists the settings that can be changed in a run, given as `text` from `Session.text`. Unless `change` (such as
   * `acks=all`) is empty, also compares the runs with and without it.
   */
  whatIf(text: string, change: string): WhatIf;
  /**
   * Whether the story may reveal real topic or rack names: it has a `given` line (an imported state), and
   * `withReplacedNames` did not write it.
   */
  hasPastedNames(text: string): boolean;
  /** The story and the user's actions with those real names replaced. */
  withReplacedNames(text: string, userActions: string): [text: string, userActions: string];
  /** Completions at the end of a story that is cut off at the caret. */
  complete(text: string): StoryCompletion;
  /** The styled pieces of each line. `errors` lists the words to mark as wrong: line, column, line, column, … */
  highlight(text: string, errors: Uint32Array): [style: string, text: string][][];
  /**
   * Whether the story was imported from an existing cluster. Unlike `hasPastedNames`, still true once its names are
   * replaced.
   */
  isImported(text: string): boolean;
  storySummary(text: string): string;
  /** Kafka's safety rules that a run may switch off. */
  rules(): RuleListing[];
  /** The rules of Kafka's protocol that explain events. Each event names the rule that it follows. */
  eventRules(): EventRule[];
  /** Every kind of moment. A time line refers to them by index. */
  momentKinds(): MomentKindView[];
  /** The kinds of traffic that a network fault can be limited to: `fetch`, `heartbeat`, … */
  trafficKinds(): string[];
  /** Throws when no story has that name. */
  storyText(name: string): string;
  /**
   * Runs the story, then the user's actions as `Session.userActsText` wrote them, then on to `until` (µs since
   * `begin`). Throws a `StoryError` for a wrong story, or when the run needs more than `maxWorkUnits`. A unit of work
   * is one step of a small cluster. The work of a story that `isShipped` does not count.
   */
  open(text: string, userActions?: string, until?: number, maxWorkUnits?: number, isShipped?: boolean): Session;
  /**
   * Like `open`, but the caller computes the run slice by slice. A reel has nothing to compute, and lacks this method.
   */
  startOpening?(...request: Parameters<Engine['open']>): PendingRun;
  /** A new shell for the console. A reel lacks this method. */
  startShell?(): Shell;
}

/** A story or an act that the engine is still computing. */
export interface PendingRun {
  /** Computes about `workUnits` steps, and returns whether it has finished. Throws a `StoryError`. */
  advance(workUnits: number): boolean;
  /** Like `advance`, but computes until `performance.now()` reaches the deadline. */
  advanceUntil(deadline: number): boolean;
  /** In percent. */
  progress(): number;
  /** Computes whatever is left, and frees this object. */
  finish(): Session;
  free(): void;
}

/** One run. A position is the number of steps applied; several positions may share a microsecond. */
export interface Session {
  /** Reels only: whether the reel contains this position, so that `board` can show it without the engine. */
  hasPosition?(position: number): boolean;
  /**
   * Reels only: until when this position's board is right. That is the next position's time if the reel lacks it, else
   * infinity.
   */
  validUntil?(position: number): number;
  /** Reels only: the place at which the reel has the user's act `line` precomputed; null if it lacks that act. */
  placeOfPrecomputedAct?(line: string): Place | null;
  /** The time line from a position on; a reel returns all of it. `mergeTimeline` joins it to the part before `from`. */
  timeline(from: number): TimelinePart;
  /**
   * A lane is one partition's history along the time line; a client mark is a client's event on it.
   * @param columnEdges The drawn columns' boundaries: time, position, time, position, … Changes within a column are
   *   merged. If empty, no changes are merged.
   * @param columnsPerMark Client marks within this many columns are merged into one.
   * @param detailed Indexes of the partitions whose lanes have leader, ISR, offsets and client marks.
   * @param others Indexes of the partitions whose lanes have only leader and ISR.
   */
  lanes(columnEdges: Float64Array, columnsPerMark: number, detailed: Uint32Array, others: Uint32Array): Lanes;
  /** The earliest pending timer of each kind, soonest first, at the position last passed to `board`. */
  scheduled(): ScheduledEvent[];
  /** The most notable pending timer, in words. `now` is the time on screen. */
  nextTimer(now: number): NextTimer | null;
  fork(): Session;
  /** Seeks to a position and returns the part of its state that `viewport` asks for. */
  board(position: number, viewport: Viewport): Board;
  /** The last position whose time is not after `time` (µs), within what has been played. */
  positionAt(time: number): Place;
  /** The run's `count` most recent events as of `position`, including those of that step. Oldest first. */
  latestEvents(position: number, count: number): TimedEvent[];
  /** The `count` most recent events as lines of the event log. */
  log(position: number, count: number): LogLine[];
  /** The lines of the text export for the steps after `from` and up to `to`. */
  exportText(from: number, to: number): Arg[];
  /**
   * The statements of a sequence diagram for those steps. `includesRoutine` adds heartbeats, idle fetches and the like.
   */
  exportDiagram(from: number, to: number, includesRoutine: boolean): DiagramLine[];
  /** The caption after the user's last act. Null while the story's own caption applies. */
  narration(position: number): Narration | null;
  /** What the user could try next. The engine has tested the suggestion on a copy of the run. */
  suggestion(position: number): Suggestion | null;
  /**
   * The story's questions that ask the user to predict an outcome; only those whose outcome is computed. A reel has
   * none.
   */
  predictionQuestions(): Ask[];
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
  /** What the inspector shows about the selected broker, record, message and so on. Null on a reel. */
  inspect(position: number, viewport: Viewport, entity: { kind: string }): InspectorContent | null;
  /**
   * The ledger of the newest records and of all lost or duplicated ones, and the history of the `n`-th record of
   * `producer`.
   */
  explainLedger(newestCount: number, producer?: string, n?: number): ExplainedLedger;
  /** What a broker or controller reports to JMX at the position last passed to `board`; empty while it is down. */
  explainMetrics(process: string): ExplainedMetric[];
  /**
   * The output of a story line such as `describe`, at the position last passed to `board`. An empty line gives the
   * output of all admin commands so far. Throws a `StoryError` if the line does not print. Unless `inFull`, a long
   * output loses its start.
   */
  print(line: string, inFull?: boolean): Printed[];
  /** Runs one story line at a position and drops everything after it. Returns the new end, or throws a `StoryError`. */
  act(position: number, line: string): Place;
  /** Like `act`, but on a copy of the run, which the caller computes slice by slice. */
  startAct(position: number, line: string): PendingRun;
  /**
   * Continues this run with the copy that `startAct` returned for this position, and frees the copy. Returns the new
   * end.
   */
  finishAct(position: number, act: PendingRun): Place;
  /** Drops everything after a position. Returns the new end. */
  undoTo(position: number): Place;
  /**
   * Computes up to `micros` more model time at the run's end. One call takes a limited number of steps, so it may stop
   * short.
   */
  extendBy(micros: number): RunExtension;
  /** Computes the run up to `position`. May stop short like `extendBy`; the result says where the run now ends. */
  extendToPosition(position: number): RunExtension;
  /** The run as story text, including the user's actions. */
  text(): string;
  /** The user's actions as text, or ''. Opening the story with it reproduces this run. */
  userActsText(): string;
  /**
   * A hash of leaders, logs and client results at the position last passed to `board`, comparable across versions. 16
   * hex digits.
   */
  outcomeDigest(): string;
  /** A hash of the whole state at the position last passed to `board`: 16 hex digits. */
  digest(): string;
  free(): void;
}

/**
 * Where in a run a console command is executed. If the clock on screen is ahead of the step at `position`, `waitUntil`
 * is that clock's time since `begin`, and the run advances to it before the command acts.
 */
export type ShellContext = [session: Session, position: number, waitUntil: number | undefined];

/**
 * The console's shell: Kafka's tools, files, variables and running clients. It only reads the session. A reply lists
 * the changes to the run, which the caller then makes.
 */
export interface Shell {
  /**
   * Runs what was typed or pasted. While the run is `playing`, brokers first get a second to learn of the last change.
   */
  enter(...args: [...ShellContext, text: string, playing: boolean]): ConsoleReply;
  /** Runs the remaining commands of an input, which an earlier reply returned in its field `rest`. */
  resume(...args: [...ShellContext, rest: string]): ConsoleReply;
  /** Stops a job (a running console producer or consumer) by its id. Without an id, acts as Ctrl+C. */
  stop(...args: [...ShellContext, job: number | undefined]): ConsoleReply;
  /** The jobs that run at a position, oldest first. */
  jobs(session: Session, position: number): ConsoleJob[];
  /** Tab completions for the text before the cursor. If that is undefined, suggests whole commands to start with. */
  complete(session: Session, position: number, beforeCursor: string | undefined): Completion;
  /** Whether Enter should add a line instead of running the text. */
  isIncomplete(text: string): boolean;
  /** Splits a tool's output into pieces, each with its explanation if it has one. */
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
  reel?: {
    /** Starts loading the engine, because the user has asked for something that needs it. */
    requestEngine(): void;
    /** Downloads another story, as a reel if it has one, and opens it. */
    requestStory(name: string): void;
  };
  /** Present where the texts of shipped stories arrive apart from the engine. */
  storyLibrary?: {
    /** Whether this story has to be downloaded before it can be opened. Null stands for the first shipped story. */
    needsDownload(name: string | null): boolean;
    /** Downloads a story and opens it. */
    requestStory(name: string | null): void;
  };
  /**
   * Starts a fresh instance. All sessions of the page are lost; each listener of `onRestart` rebuilds its own sessions.
   */
  restart(): void;
  /** Adds a listener, and returns a function that removes it. */
  onRestart(rebuild: () => void): () => void;
  /** Whether an error is a panic, after which the instance is unusable. */
  isPanic(error: unknown): boolean;
}

export function hostWithoutRestart(engine: Engine): EngineHost {
  return { engine, restart() {}, onRestart: () => () => {}, isPanic: () => false };
}
