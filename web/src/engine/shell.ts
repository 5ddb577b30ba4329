// The console's shell in the engine: Kafka's tools, files, variables and running clients. crates/bindings implements it.

import type { Session } from './engine';
import type { OutputSpan } from './explain';
import type { Completion, ConsoleJob, ConsoleReply } from './view';

/** Where a command runs. `wait` is the time on screen (µs) if an action there first has to wait for it. */
export type ShellPlace = [session: Session, position: number, wait: number | undefined];

/** It only reads the session. A reply lists the changes, which the caller then makes. */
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
