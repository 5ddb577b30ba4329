// What a command is given, and the ways in which it ends.

import type { Cluster } from './cluster';

export interface Context {
  cluster: Cluster;
  files: Map<string, string>;
  /** Null when input comes from the keyboard. */
  stdin: string | null;
  /** Output goes to a pipe or a file, so the command has to end. */
  isPiped: boolean;
  stdout(text: string): void;
  stderr(text: string): void;
  /** A remark of the console, shown apart from Kafka's output. */
  note(text: string): void;
  /** Does a story line that may end after the command has returned. Null where other commands of the line depend on it. */
  actInSlices: ((line: string) => void) | null;
  /** Keeps the command running after it has returned. */
  keepRunning(job: Job): void;
  /** Opens the editor on a file; a new file starts with the draft. */
  edit(name: string, draft: string, thenRunAgain: boolean): void;
}

/** A console producer or consumer that is running. */
export interface Job {
  /** Takes typed lines. A job that has this owns the prompt. */
  input?(lines: readonly string[]): void;
  /** What it has printed by the moment that is shown. */
  output(): string;
  /** It has ended by itself and only needs to be cleaned up. */
  isDone?(): boolean;
  /** Ends it, and writes its final output to its context. */
  stop(): void;
}

/** Ends a command with a non-zero status. `output` is in Kafka's words, `note` in ours. */
export class Failure extends Error {
  readonly output: string;
  readonly note: string;

  constructor(output: string, note = '') {
    super(output || note);
    this.output = output;
    this.note = note;
  }
}

/** The console's own refusal, with no output of Kafka's. */
export function refusal(note: string): Failure {
  return new Failure('', note);
}

export function splitLines(text: string): string[] {
  return text === '' ? [] : text.replace(/\n$/, '').split('\n');
}

export function joinLines(lines: readonly string[]): string {
  return lines.map((line) => `${line}\n`).join('');
}

/** There are no folders: `plans/plan.json` and `./plan.json` are the same file. */
export function baseName(path: string): string {
  return path.split(/[/\\]/).at(-1) ?? path;
}
