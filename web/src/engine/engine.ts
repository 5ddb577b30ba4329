// The engine's interface. crates/bindings implements it; web/test/fixtures has a small fake.

import type {
  Answer,
  Arg,
  DiagramLine,
  ExplainedLedger,
  ExplainedMetric,
  Inspected,
  LogLine,
  Narration,
  NextTimer,
  Printed,
  Suggestion,
  WhatIf,
} from './explain';
import type { Shell } from './shell';
import type {
  Ask,
  Board,
  Challenge,
  CommandListing,
  ConfigListing,
  ConfigView,
  EventRule,
  Happened,
  Lanes,
  Ledger,
  Mark,
  MomentKindView,
  PlayedOn,
  RuleListing,
  Scheduled,
  StoryCompletion,
  StoryError,
  StoryListing,
  TimelinePart,
  Verdict,
} from './view';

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
  startOpening?(...request: Parameters<Engine['open']>): PartlyOpen;
  /** A new shell for the console. A reel lacks it. */
  startShell?(): Shell;
}

export interface PartlyOpen {
  /** Plays about so many steps and returns whether everything is played. Throws a `StoryError`. */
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
  /** The time line from a position on. `joined` appends it to the earlier part. */
  timeline(from: number): TimelinePart;
  /**
   * The lanes of the partitions with these indexes: everything for `full`, only leader and ISR for `others`. `edges` are the
   * bounds of the drawn columns as pairs of time and position; changes within a column are merged, and without edges none
   * are. Client marks within `perMark` columns are merged.
   */
  lanes(edges: Float64Array, perMark: number, full: Uint32Array, others: Uint32Array): Lanes;
  /** The earliest pending timer of each kind, soonest first, at the position last passed to `board`. */
  scheduled(): Scheduled[];
  /** The most notable of those timers, in words. `now` is the time on screen (µs). */
  nextTimer(now: number): NextTimer | null;
  /** An independent copy of the run. */
  fork(): Session;
  /** Seeks to a position and returns the requested part of its state. */
  board(position: number, seen: Seen): Board;
  /** The last position whose time is not after `time` (µs), within what has been played. */
  positionAt(time: number): Mark;
  /** The last `count` events up to and including the position, oldest first. */
  happened(position: number, count: number): Happened[];
  /** The same events as lines of the log. */
  log(position: number, count: number): LogLine[];
  /** The lines of the text export for the steps after `from` and up to `to`. */
  exportText(from: number, to: number): Arg[];
  /** The same interval as the statements of a sequence diagram. `routine` adds heartbeats, idle fetches and the like. */
  exportDiagram(from: number, to: number, routine: boolean): DiagramLine[];
  /** What is told after the user's last act. Null while the story's own caption holds. */
  narration(position: number): Narration | null;
  /** What to try next. The engine has run it on a clone. */
  suggestion(position: number): Suggestion | null;
  /** The questions whose `reveal` the run has reached. A reel has none. */
  asks(): Ask[];
  /** Null if the story is no challenge. */
  challenge(): Challenge | null;
  /** Seeks to a position and says how the challenge stands there. Null if the story is no challenge. */
  judge(position: number): Verdict | null;
  /** All explicit settings at the position last passed to `board`. */
  configs(): ConfigView[];
  /** The partition that a record with this key goes to, by the hash of the key; nothing for an unknown topic. */
  partitionFor(topic: string, key: string): number | undefined;
  /** The chain of causes that answers a question, at the position last passed to `board`. */
  answer(question: Question): Answer | null;
  /** What the inspector shows of a `Thing`, and the questions about it. Null on a reel. */
  inspect(position: number, seen: Seen, thing: { kind: string }): Inspected | null;
  /** The fate of the `newest` records sent, and of all lost or duplicated ones. */
  ledger(newest: number): Ledger;
  /** The same with its totals in words, and the history of the `n`-th record of `producer`. */
  explainLedger(newest: number, producer?: string, n?: number): ExplainedLedger;
  /** What a broker or controller reports to JMX at the position last asked for by `board`; nothing while it is down. */
  explainMetrics(process: string): ExplainedMetric[];
  /**
   * What a story line that prints, such as `describe`, would print there; of an empty line what administrators have run so
   * far. Throws a `StoryError` when the line does not print. A long output keeps only its last lines, unless `inFull`.
   */
  print(line: string, inFull?: boolean): Printed[];
  /** Runs one story line at a position and drops everything after it. Returns the new end, or throws a `StoryError`. */
  act(position: number, line: string): Mark;
  /** Like `act`, but on a copy that the caller plays slice by slice. */
  startAct(position: number, line: string): PartlyOpen;
  /** Adopts and frees what `startAct` returned for this position. Returns the new end. */
  finishAct(position: number, act: PartlyOpen): Mark;
  /** Drops everything after a position. Returns the new end. */
  undoTo(position: number): Mark;
  /** Plays on beyond the end by at most so much model time (µs), and a bounded number of steps. */
  runOn(micros: number): PlayedOn;
  /** Plays on until so many steps have been played, within the same bound. */
  reach(position: number): PlayedOn;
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

/** The part of the board to read, so that the cost depends on the screen and not on the cluster. */
export interface Seen {
  /** Newest records of each replica of an open partition. */
  records: number;
  /** Up to this many partitions, all are returned. Above it, only the topics and the visible rows. */
  whole: number;
  /** The visible rows, counted over the partitions of unfolded topics. */
  first: number;
  count: number;
  /** Partitions whose logs are shown, wherever their rows are. */
  open: readonly string[];
  unfolded: readonly string[];
  /** Only partitions whose name contains this. No topic is folded during a search. */
  find: string;
  /** Only partitions that lack a leader or a member of the ISR. */
  troubled: boolean;
  /** Include heartbeats and empty fetches. */
  idle: boolean;
  /** How many fields of each message to return. */
  fields: number;
  /** The selected message or parked request. It is returned with all fields, even if idle. */
  message: string | null;
}

/** Brokers by number; other processes, partitions, messages and parked requests by the names the board gives them. */
export type Question =
  /** Is the record at this offset committed? */
  | { kind: 'record'; partition: string; offset: number }
  /** May this consumer read it? */
  | { kind: 'readable'; consumer: string; partition: string; offset: number }
  /** What was a producer told of its n-th record? */
  | { kind: 'acknowledgement'; producer: string; n: number }
  /** Is a producer's n-th record lost, or where does it lie? */
  | { kind: 'loss'; producer: string; n: number }
  /** The leader's high watermark, or that of one replica. */
  | { kind: 'high-watermark'; partition: string; broker?: number }
  | { kind: 'leadership'; partition: string }
  | { kind: 'membership'; partition: string; broker: number }
  | { kind: 'parked'; key: string }
  | { kind: 'message'; key: string }
  /** What does this producer wait for? */
  | { kind: 'producer'; node: string }
  | { kind: 'consumer'; node: string }
  /** Is this broker fenced? */
  | { kind: 'session'; broker: number }
  | { kind: 'last-stable-offset'; partition: string }
  | { kind: 'transaction'; producer: string }
  | { kind: 'lag'; group: string; partition: string }
  | { kind: 'rebalance'; group: string }
  /** What became of this consumer's last commit? */
  | { kind: 'commit'; consumer: string }
  /** Is this broker behind in the metadata? */
  | { kind: 'metadata'; broker: number }
  | { kind: 'quorum' }
  | { kind: 'controller'; node: string }
  /** Why was a request refused in the step that led to this position? */
  | { kind: 'refusal'; position: number }
  /** Why was the last request of this process refused? */
  | { kind: 'last-refusal'; node: string };

export function isStoryError(error: unknown): error is StoryError {
  return typeof error === 'object' && error !== null && 'code' in error && 'message' in error && 'line' in error;
}

/** An engine, or a reel that stands in for it, with the means to restart it after a panic. */
export interface EngineHost {
  engine: Engine;
  /** Present while a story plays from its reel. Whatever the reel lacks has to wait for the engine. */
  recorded?: {
    /** Something waits for the engine. */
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
