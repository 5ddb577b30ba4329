// The running cluster as the tools see it. Changes are story lines, done through the store like any other act; all knowledge of
// the cluster is output that the engine prints.

import { isStoryError } from '../engine/engine';
import type { ActMark, Board, CommandListing, ConfigListing, ConfigScope, Printed, StoryError } from '../engine/view';
import { lastAct } from '../model/branch';
import type { Run } from '../model/run';
import type { Shown } from '../model/state';
import type { Store } from '../model/store';
import { notes } from '../text/terminal';
import { Failure, refusal } from './command';

/** Model time is in µs. */
export const SECOND = 1_000_000;
/** Longer than default.api.timeout.ms, after which the engine's Admin client reports its own time-out. */
const API_TIMEOUT = 90 * SECOND;
/** The name under which the story remembers a tool's latest request. */
const REQUEST = 'kafka-tool';

export class Cluster {
  readonly #store: Store;
  /** The console's latest change to the run. */
  lastAct: ActMark | undefined;

  constructor(store: Store) {
    this.#store = store;
  }

  get #shown(): Shown {
    const { shown } = this.#store.state;
    if (shown === null) throw refusal(notes.noCluster);
    return shown;
  }

  get time(): number {
    return this.#shown.time;
  }

  get board(): Board {
    return this.#shown.board;
  }

  storyCommands(): CommandListing[] {
    return this.#store.engine.commands();
  }

  settings(...scopes: ConfigScope[]): ConfigListing[] {
    return this.#store.engine.configs().filter(({ scope }) => scopes.includes(scope));
  }

  /** A client name that this run has not used. */
  freeName(stem: string): string {
    const taken = new Set(this.#store.storyText?.split(/\s+/));
    let name = stem;
    for (let n = 2; taken.has(name); n++) name = `${stem}-${n}`;
    return name;
  }

  /** Whether an act lies in the past of the moment shown, in the run on screen. */
  isInEffect({ position, line }: ActMark): boolean {
    const { shown } = this.#store.state;
    if (shown === null || position > shown.position) return false;
    return shown.timeline.acts.some((act) => act.position === position && act.line === line);
  }

  /** Many lines are far cheaper in one call than in one call each. */
  act(...lines: string[]): void {
    if (lines.length > 0) this.acted(this.#store.act(lines.join('\n')));
  }

  /** Takes note of how an act ended. */
  acted(error: StoryError | null): void {
    if (error !== null) throw storyFailure(error);
    this.lastAct = lastAct(this.#shown.timeline);
  }

  /** Does a line that waits for its own answer, and returns the tool's output. */
  actAndPrint(line: string): string {
    this.act(line);
    return this.lastAct?.printed ?? '';
  }

  /** What a story line prints at the moment shown; undefined if it is no valid printing line there. */
  tryPrint(line: string): Printed | undefined {
    try {
      return this.#print(line);
    } catch (error) {
      if (error instanceof Failure) return undefined;
      throw error;
    }
  }

  /** The output of a tool that only reads. */
  print(line: string): string {
    return this.#print(line)?.output ?? '';
  }

  #print(line: string): Printed | undefined {
    return this.#read((run) => run.printInFull(this.#shown.position, line)[0]);
  }

  /** Sends an administrator's request, lets model time pass until it is answered, and returns the tool's output. */
  request(line: string): string {
    const named = `${line} as=${REQUEST}`;
    const refused = this.#refusedByTool(named);
    if (refused !== undefined) return refused;
    this.act(named);
    const answer = () => this.tryPrint(`print ${REQUEST}`);
    if (!this.waitUntil(() => answer()?.done === true, API_TIMEOUT)) throw refusal(notes.noAnswer);
    return answer()?.output ?? '';
  }

  /** A request that the tool never sends takes no step, so it could not be undone. Trying a fork keeps it out of the story. */
  #refusedByTool(line: string): string | undefined {
    return this.#read((run) => {
      const trial = run.fork();
      try {
        trial.act(this.#shown.position, line);
        return trial.print(`print ${REQUEST}`).find(({ done }) => done)?.output;
      } finally {
        trial.free();
      }
    });
  }

  /** Goes on in growing strides, so that a quick answer skips little of what there is to watch. */
  waitUntil(holds: () => boolean, limit: number): boolean {
    const start = this.time;
    for (let waited = 0; !holds(); ) {
      if (waited >= limit) return false;
      waited = Math.min(limit, Math.ceil(waited * 1.5) + 500);
      this.goTo(start + waited);
    }
    return true;
  }

  goTo(time: number): void {
    if (time > this.time) this.#store.send({ want: 'go-ahead', time });
  }

  /** A real tool takes about a second to start, and scripts rely on the previous command having spread by then. */
  letLastActSpread(): void {
    if (this.lastAct !== undefined && this.isInEffect(this.lastAct)) this.goTo(this.lastAct.time + SECOND);
  }

  #read<T>(work: (run: Run) => T): T | undefined {
    try {
      return this.#store.read(work) ?? undefined;
    } catch (error) {
      throw isStoryError(error) ? storyFailure(error) : error;
    }
  }
}

function storyFailure({ message }: StoryError): Failure {
  return refusal(message.replace(/^line \d+, column \d+: /, ''));
}

/** Passes a tool's output on, or fails with it if it reports an error. */
export function succeeded(output: string, advice = ''): string {
  if (/^(Error[ :]|Cannot execute |(org|java)\.[\w.]+Exception: )/m.test(output)) throw new Failure(output, advice);
  return output;
}
