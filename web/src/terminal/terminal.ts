// A console session without its DOM: the transcript, history, files, and the producers and consumers that are running.

import type { ActMark, StoryError } from '../engine/view';
import type { Store } from '../model/store';
import { notes } from '../text/terminal';
import { Cluster } from './cluster';
import { type Context, Failure, type Job, joinLines, refusal, splitLines } from './command';
import { parseLine, type SimpleCommand } from './shell/parse';
import { cleanPaste, PROMPT } from './shell/pasted';
import { attempt, Shell } from './shell/shell';

const MAX_CHARACTERS = 1_000_000;
const MAX_ENTRIES = 200;

export interface Entry {
  command: string;
  output: { kind: 'output' | 'input' | 'note'; text: string }[];
  failed: boolean;
  /** Its change to the run, if it made one. */
  act: ActMark | undefined;
}

export interface RunningJob {
  job: Job;
  entry: Entry;
  /** The act that started it. Before that act, and in other runs, the job does not exist. */
  start: ActMark;
}

export interface Editor {
  name: string;
  text: string;
  /** What waits for the file: the command that asked for it, and the rest of the paste. */
  pending: string | null;
}

export class Terminal {
  readonly cluster: Cluster;
  readonly files = new Map<string, string>();
  readonly history: string[] = [];
  entries: Entry[] = [];
  editor: Editor | null = null;
  readonly #store: Store;
  readonly #shell = new Shell();
  #jobs: RunningJob[] = [];
  /** While a long line is being played: what was pasted or typed after it. */
  #queued: string | null = null;

  constructor(store: Store) {
    this.#store = store;
    this.cluster = new Cluster(store);
  }

  get jobs(): RunningJob[] {
    return this.#jobs.filter(({ start }) => this.cluster.isInEffect(start));
  }

  /** The producer that takes what is typed. */
  get foreground(): RunningJob | undefined {
    return this.jobs.findLast(({ job }) => job.input !== undefined);
  }

  /** Whether Enter should add a line instead of running the text. An empty last line runs it anyway. */
  needsMore(text: string): boolean {
    if (this.foreground !== undefined || text.endsWith('\n') || text.length > MAX_CHARACTERS) return false;
    try {
      return text.endsWith('\\') || parseLine(cleanPaste(text).replace(PROMPT, '')).incomplete !== undefined;
    } catch (error) {
      if (error instanceof Failure) return false;
      throw error;
    }
  }

  /** Runs what was typed or pasted. */
  enter(text: string): void {
    this.#change(() => {
      const { foreground } = this;
      if (text.length > MAX_CHARACTERS) {
        this.#attempt(this.#addEntry(`${text.slice(0, 60)}…`), () => {
          throw refusal(notes.tooLarge('characters', MAX_CHARACTERS));
        });
      } else if (this.#queued !== null) this.#queued += `\n${cleanPaste(text)}`;
      else if (foreground !== undefined) this.#feed(foreground, text === '' ? [''] : splitLines(text));
      else {
        for (const running of this.jobs.filter(({ job }) => job.isDone?.())) this.#stop(running);
        // Somebody who has paused wants to see exactly that moment.
        if (this.#store.state.playing === 'forwards') this.cluster.letLastActSpread();
        this.#runPaste(cleanPaste(text));
      }
    });
  }

  /** Ctrl+C */
  stop(running = this.foreground ?? this.jobs.at(-1)): void {
    if (this.#queued !== null) this.#store.send({ want: 'stop-opening' });
    else if (running !== undefined) this.#change(() => this.#stop(running));
  }

  saveFile(): void {
    if (this.editor === null) return;
    const { name, text, pending } = this.editor;
    this.files.set(name, joinLines(splitLines(text)));
    this.closeEditor();
    if (pending !== null) this.enter(pending);
  }

  closeEditor(): void {
    this.editor = null;
  }

  clear(): void {
    this.entries = this.#jobs.map(({ entry }) => entry);
  }

  /** Draws the page once for all that a paste does, then plays what follows from it. */
  #change(work: () => void): void {
    this.#store.read((_, { playing }) => {
      const before = this.cluster.lastAct;
      work();
      if (this.#queued !== null) return;
      const wasInterrupted = playing === 'forwards' && this.#store.state.playing === null;
      if (wasInterrupted || this.cluster.lastAct !== before) this.#store.send({ want: 'play', direction: 'forwards' });
    });
  }

  #runPaste(text: string): void {
    const hasPrompts = PROMPT.test(text);
    let rest = text;
    while (rest !== '') {
      rest = this.#runLine(
        rest
          .replace(PROMPT, '')
          .replace(/^\s*> (?=\S*kafka-)/, '')
          .trimStart(),
      );
      const { foreground } = this;
      if (foreground !== undefined || hasPrompts) {
        // Up to the next command, the lines are a producer's input, or output that was copied along.
        const lines = splitLines(rest);
        const next = lines.findIndex((line) => PROMPT.test(line) || /^>?\^[CD]|^\S*kafka-\S+ +--/.test(line));
        const between = lines.splice(0, next < 0 ? lines.length : next);
        rest = lines.join('\n').replace(/^>?\^[CD].*\n?/, '');
        const filled = between.filter((line) => !/^>?\s*$/.test(line));
        if (foreground !== undefined) {
          this.#feed(
            foreground,
            filled.map((line) => line.replace(/^>/, '')),
          );
          if (next >= 0) this.#stop(foreground);
        } else if (filled.length > 0) this.entries.at(-1)?.output.push({ kind: 'note', text: notes.skippedOutput });
      }
      if (this.#queued !== null) {
        this.#queued = rest;
        return;
      }
      if (rest !== '') this.cluster.letLastActSpread();
    }
  }

  #actInSlices(entry: Entry, line: string): void {
    const done = (error: StoryError | null) => {
      const rest = this.#queued;
      if (rest === null) return this.cluster.acted(error);
      this.#queued = null;
      this.#change(() => {
        this.#attempt(entry, () => this.cluster.acted(error));
        if (rest !== '') this.cluster.letLastActSpread();
        this.#runPaste(rest);
      });
    };
    const stopped = () => {
      this.#queued = null;
      entry.failed = true;
      entry.output.push({ kind: 'note', text: notes.stopped });
    };
    if (this.#store.actInSlices(line, done, stopped)) this.#queued = '';
  }

  /** Runs the first command line of a text, and returns what is still to run. */
  #runLine(text: string): string {
    if (/^(#|$)/.test(text)) return text.replace(/^.*\n?/, '');
    const entry = this.#addEntry(text);
    const { editor } = this;
    let rest = '';
    let isSequence = false;
    this.#attempt(entry, (context) => {
      const line = parseLine(text);
      if (line.incomplete !== undefined) throw refusal(line.incomplete);
      rest = line.rest;
      isSequence = line.commands.filter(({ after, words }) => after !== '|' && words.length > 0).length > 1;
      entry.command = text.slice(0, text.length - rest.length).trimEnd();
      this.#runCommands(entry.command, line.commands, context);
    });
    if (this.history.at(-1) !== entry.command) this.history.push(entry.command);
    if (this.editor === null || this.editor === editor) return rest;
    // Running `a; b` again for the sake of b would repeat a.
    if (isSequence) this.editor.pending = null;
    if (rest !== '') this.editor.pending = `${this.editor.pending ?? ''}\n${rest}`;
    return '';
  }

  #runCommands(source: string, commands: SimpleCommand[], context: Context): void {
    if (source === 'clear' || source === 'cls') this.clear();
    else if (source === 'history') context.stdout(joinLines(this.history));
    else this.#shell.run(commands, context);
  }

  #feed(running: RunningJob, lines: string[]): void {
    const { entry, job } = running;
    entry.output.push({ kind: 'input', text: joinLines(lines.map((line) => `>${line}`)) });
    if (!this.#attempt(entry, () => job.input?.(lines))) this.#stop(running);
  }

  #stop(running: RunningJob): void {
    if (!this.#jobs.includes(running)) return;
    this.#jobs = this.#jobs.filter((other) => other !== running);
    this.entries = [...this.entries.filter((other) => other !== running.entry), running.entry];
    this.#attempt(running.entry, () => running.job.stop());
  }

  #addEntry(command: string): Entry {
    const entry = { command, output: [], failed: false, act: undefined };
    this.entries = [...this.entries.slice(1 - MAX_ENTRIES), entry];
    return entry;
  }

  #attempt(entry: Entry, work: (context: Context) => void): boolean {
    const before = this.cluster.lastAct;
    const context = this.#context(entry);
    const ok = attempt(context, () => work(context));
    entry.failed ||= !ok;
    if (this.cluster.lastAct !== before) entry.act ??= this.cluster.lastAct;
    return ok;
  }

  #context(entry: Entry): Context {
    const { cluster, files } = this;
    const write = (kind: 'output' | 'note') => (text: string) => text !== '' && entry.output.push({ kind, text });
    return {
      cluster,
      files,
      stdin: null,
      isPiped: false,
      stdout: write('output'),
      stderr: write('output'),
      note: write('note'),
      actInSlices: (line) => this.#actInSlices(entry, line),
      keepRunning: (job) => cluster.lastAct && this.#jobs.push({ job, entry, start: cluster.lastAct }),
      edit: (name, draft, thenRunAgain) => {
        this.editor = { name, text: files.get(name) ?? draft, pending: thenRunAgain ? entry.command : null };
      },
    };
  }
}
