// A console session without its DOM. The engine's shell runs the commands; this keeps the transcript and the history, and
// repeats the shell's changes to the run through the store, like any other action.

import type { Shell, ShellPlace } from '../engine/engine';
import type { OutputSpan } from '../engine/explain';
import type {
  ActMark,
  Completion,
  ConsoleEditor,
  ConsoleEntry,
  ConsoleJob,
  ConsoleReply,
  ConsoleText,
  StoryError,
} from '../engine/view';
import { waitBeforeAct } from '../model/actions';
import { lastAct } from '../model/branch';
import type { Store } from '../model/store';
import { storedLines } from '../model/tab_storage';
import { terminalWords as words } from '../text/terminal';

const MAX_ENTRIES = 200;
const MAX_STORED_COMMANDS = 500;

export interface Entry {
  id: number;
  command: string;
  output: ConsoleText[];
  failed: boolean;
  /** The command's change to the run, if it made one. */
  act: ActMark | undefined;
  /** The command started a job (a console producer or consumer) that is still running, in this run or in another branch. */
  hasJob: boolean;
}

/** A call to the shell that has not been made yet. */
type Request = (shell: Shell, place: ShellPlace) => ConsoleReply;

export class Terminal {
  readonly history: string[];
  entries: Entry[] = [];
  editor: ConsoleEditor | null = null;
  readonly #store: Store;
  #shell: Shell | undefined;
  /** A copy of the shell's files, for a new shell after the engine has panicked. */
  #files: [string, string][] = [];
  #requests: Request[] = [];
  /** A long story line is being played, and the requests wait for it. */
  #isBusy = false;
  #hasActed = false;

  constructor(store: Store) {
    this.#store = store;
    this.history = storedLines(store.storage, 'console');
  }

  /** The clients that run at the moment shown, with their output by then. */
  get jobs(): ConsoleJob[] {
    if (!this.entries.some(({ hasJob }) => hasJob)) return [];
    return this.#call((shell, [session, position]) => shell.jobs(session, position)) ?? [];
  }

  /** Whether a console producer is running, so that typed lines are records and not commands. */
  get isProducing(): boolean {
    return this.jobs.some(({ takesInput }) => takesInput);
  }

  /** Whether an act lies in the past of the moment shown, in the run on screen. */
  isInEffect({ position, line }: ActMark): boolean {
    const { shown } = this.#store.state;
    if (shown === null || position > shown.position) return false;
    return shown.timeline.acts.some((act) => act.position === position && act.line === line);
  }

  needsMore(text: string): boolean {
    return !this.isProducing && this.#call((shell) => shell.needsMore(text)) === true;
  }

  complete(beforeCursor: string | undefined): Completion {
    const found = this.#call((shell, [session, position]) => shell.complete(session, position, beforeCursor));
    return found ?? { typed: '', candidates: [] };
  }

  annotate(output: string): OutputSpan[] {
    return this.#call((shell) => shell.annotate(output)) ?? [{ text: output, meaning: null }];
  }

  /** Runs what was typed or pasted. */
  enter(text: string): void {
    const playing = this.#isBusy || this.#store.state.playing === 'forwards';
    this.#requests.push((shell, place) => shell.enter(...place, text, playing));
    this.#runRequests();
  }

  /** Stops `job`, or without one acts as Ctrl+C. While a long story line is being played, stops that instead. */
  stop(job?: ConsoleJob): void {
    if (this.#isBusy) this.#store.send({ want: 'stop-opening' });
    else {
      this.#requests.push((shell, place) => shell.stop(...place, job?.id));
      this.#runRequests();
    }
  }

  saveFile(): void {
    if (this.editor === null) return;
    const { name, text, pending } = this.editor;
    this.#call((shell) => {
      shell.writeFile(name, text === '' || text.endsWith('\n') ? text : `${text}\n`);
      this.#files = shell.files();
    });
    this.closeEditor();
    if (pending !== null) this.enter(pending);
  }

  closeEditor(): void {
    this.editor = null;
  }

  clear(): void {
    this.entries = this.entries.filter(({ hasJob }) => hasJob);
  }

  free(): void {
    if (isAlive(this.#shell)) this.#shell.free();
    this.#shell = undefined;
  }

  /** Calls `work` with the shell and the place on screen. Returns null while there is no run or no engine. */
  #call<T>(work: (shell: Shell, place: ShellPlace) => T): T | null {
    return this.#store.read((run, { shown }) => {
      if (!isAlive(this.#shell)) this.#startShell();
      const shell = this.#shell;
      if (shown === null || shell === undefined) return null;
      return work(shell, [run.session, shown.position, waitBeforeAct(shown)]);
    });
  }

  /** After a panic the files are restored. Variables are lost, and running clients stay in the run without their jobs. */
  #startShell(): void {
    this.#shell = this.#store.engine.startShell?.();
    for (const [name, text] of this.#files) this.#shell?.writeFile(name, text);
    for (const entry of this.entries) Object.assign(entry, { id: 0, hasJob: false });
  }

  /** Draws the page once for all that a paste does, then plays what follows from it. */
  #runRequests(): void {
    this.#store.read((_, { playing }) => {
      while (!this.#isBusy) {
        const request = this.#requests.shift();
        if (request === undefined) break;
        const reply = this.#call(request);
        if (reply !== null) this.#apply(reply);
      }
      this.#files = this.#call((shell) => shell.files()) ?? this.#files;
      if (this.#isBusy) return;
      const wasInterrupted = playing === 'forwards' && this.#store.state.playing === null;
      if (wasInterrupted || this.#hasActed) this.#store.send({ want: 'play', direction: 'forwards' });
      this.#hasActed = false;
    });
    if (!this.#isBusy) this.#requests = [];
  }

  /** Repeats the shell's `moves` on the real run, and records its output. `deferred` is a long line or wait; `rest` runs after it. */
  #apply({ moves, entries, editor, deferred, rest }: ConsoleReply): void {
    const store = this.#store;
    for (const move of moves) {
      if ('lines' in move) {
        const error = store.act(move.lines);
        if (error !== null) throw new Error(`the run refuses what its copy did: ${error.message}`);
        this.#hasActed = true;
      } else {
        store.send({ want: 'go-ahead', time: move.time });
        store.send({ want: 'go', position: move.position });
      }
    }
    const last = entries.map((entry) => this.#record(entry)).at(-1);
    this.editor = editor ?? this.editor;
    if (deferred === null || last === undefined) return;
    if (rest !== '') this.#requests.unshift((shell, place) => shell.resume(...place, rest));
    if ('line' in deferred) this.#actInSlices(last, deferred.line);
    else store.send({ want: 'go-ahead', time: (store.state.shown?.time ?? 0) + deferred.micros });
  }

  /** Adds an entry to the transcript, or adds to the one with its id. */
  #record({ id, kind, command, output, failed, action, hasJob }: ConsoleEntry): Entry {
    const known = this.entries.find((entry) => entry.id === id);
    const entry = known ?? { id, command, output: [], failed, act: undefined, hasJob };
    if (known === undefined || kind === 'job-end') {
      const firstKept = this.entries.length - MAX_ENTRIES + 1;
      const kept = this.entries.filter((other, index) => other !== entry && (index >= firstKept || other.hasJob));
      this.entries = [...kept, entry];
    }
    entry.output = entry.output.concat(output);
    entry.failed ||= failed;
    entry.act ??= this.#store.state.shown?.timeline.acts.findLast(({ position }) => position === action);
    entry.hasJob = hasJob;
    if (kind === 'clear') this.clear();
    if (kind === 'history') entry.output.push({ kind: 'output', text: this.history.join('\n') });
    if (kind !== 'input' && kind !== 'job-end' && this.history.at(-1) !== command) {
      this.history.push(command);
      this.#store.storage.write('console', this.history.slice(-MAX_STORED_COMMANDS));
    }
    return entry;
  }

  /** Plays a long story line a little at a time, so that the page stays responsive, and reports to `entry`. */
  #actInSlices(entry: Entry, line: string): void {
    const fail = (text: string) => {
      entry.failed = true;
      entry.output.push({ kind: 'note', text });
    };
    const done = (error: StoryError | null) => {
      const { shown } = this.#store.state;
      if (error !== null) fail(error.reason);
      else if (shown !== null) {
        entry.act = lastAct(shown.timeline);
        if (entry.act?.printed) entry.output.push({ kind: 'output', text: entry.act.printed });
        this.#hasActed = true;
      }
      // A short line is done before `actInSlices` returns, and the loop over the requests is still running.
      if (!this.#isBusy) return;
      this.#isBusy = false;
      this.#runRequests();
    };
    const stopped = () => {
      this.#isBusy = false;
      this.#requests = [];
      fail(words.stopped);
    };
    this.#isBusy = this.#store.actInSlices(line, done, stopped);
  }
}

/** Probes the shell with a harmless call, which throws if any element of the page has restarted the engine since. */
function isAlive(shell: Shell | undefined): shell is Shell {
  try {
    return shell?.needsMore('') === false;
  } catch {
    return false;
  }
}
