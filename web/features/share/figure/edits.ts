// What a writer has changed in a figure. It outlives the dialog and, on the full page, a reload.

import type { TabStorage } from '../../../src/model/saved/tab_storage';
import { type NamedMark, successors } from './former_keys';

const STORAGE_KEY = 'figure';
/** Raise it when a release changes which headlines a run has. The keys of any other format are then migrated. */
const KEY_FORMAT = 5;

/** What differs from the proposal at one mark. */
export interface MarkEdit {
  headline?: string | undefined;
  text?: string | undefined;
  isLeftOut?: boolean | undefined;
}

/** The keys of the first and the last mark, and the moment of the run for which they were chosen. */
export type ChosenRange = Record<'moment' | 'first' | 'last', string>;

const ifString = (value: unknown) => (typeof value === 'string' ? value : undefined);

export class FigureEdits {
  readonly #marks = new Map<string, MarkEdit>();
  #range: ChosenRange | null = null;
  #run: string | null;
  /** The keys of earlier releases. Each waits until its run is shared again, because only then can it be checked. */
  readonly #oldKeys: Set<string>;

  constructor(private readonly storage: TabStorage) {
    const { marks, range, run, oldKeys, keyFormat } = Object(storage.read(STORAGE_KEY));
    for (const [key, edit] of Object.entries(Object(marks))) {
      const { headline, text, isLeftOut } = Object(edit);
      this.#marks.set(key, { headline: ifString(headline), text: ifString(text), isLeftOut: isLeftOut === true });
    }
    const { moment, first, last } = Object(range);
    if ([moment, first, last].every(ifString)) this.#range = { moment, first, last };
    this.#run = ifString(run) ?? null;
    this.#oldKeys = new Set(keyFormat === KEY_FORMAT && Array.isArray(oldKeys) ? oldKeys.map(String) : this.#keys);
  }

  get #keys(): string[] {
    const range = this.#range;
    return [...this.#marks.keys(), ...(range ? [range.first, range.last, range.moment.replace(/^\d+ /, '')] : [])];
  }

  /** Moves what an earlier release stored for a mark that has another key now. `marks` are those of the run. */
  migrate(marks: readonly NamedMark[]): void {
    if (this.#oldKeys.size === 0) return;
    const stored = [...this.#oldKeys].filter((key) => this.#marks.has(key));
    const free = marks.filter(({ key }) => !this.#marks.has(key) || this.#oldKeys.has(key));
    const moved = successors(stored, this.captionsWithoutMark, free);
    const range = this.#range;
    for (const part of ['moment', 'first', 'last'] as const) {
      const old = [...this.#oldKeys].find((key) => range?.[part].endsWith(key));
      const key = old && (moved.get(old) ?? successors([old], [], marks).get(old));
      if (range && old && key) range[part] = range[part].slice(0, -old.length) + key;
    }
    const edits = [...moved].map(([old, key]) => [key, this.of(old)] as const);
    for (const old of moved.keys()) {
      this.#oldKeys.delete(old);
      this.#marks.delete(old);
    }
    for (const [key, edit] of edits) {
      // An old edit that had this key has no mark any more, so it needs a key of its own.
      if (this.#oldKeys.delete(key) && this.#marks.has(key)) {
        this.#marks.set(`${key}-former`, this.of(key));
        this.#oldKeys.add(`${key}-former`);
      }
      this.#marks.set(key, edit);
    }
    this.#save();
  }

  /** The keys of the captions that a writer typed in an earlier release, and that no mark has taken over. */
  get captionsWithoutMark(): string[] {
    return [...this.#oldKeys].filter((key) => this.isTyped(key));
  }

  isTyped(key: string): boolean {
    const { headline, text } = this.of(key);
    return (headline ?? text) !== undefined;
  }

  of(key: string): MarkEdit {
    return this.#marks.get(key) ?? {};
  }

  change(key: string, change: MarkEdit): void {
    this.#marks.set(key, { ...this.of(key), ...change });
    this.#save();
  }

  get range(): ChosenRange | null {
    return this.#range;
  }

  set range(range: ChosenRange) {
    this.#range = range;
    this.#save();
  }

  /** The run of which the writer is making a figure. The dialog opens with that figure for as long as the run stays. */
  get run(): string | null {
    return this.#run;
  }

  set run(run: string | null) {
    this.#run = run;
    this.#save();
  }

  #save(): void {
    const marks = Object.fromEntries(this.#marks);
    const oldKeys = [...this.#oldKeys];
    this.storage.write(STORAGE_KEY, { marks, range: this.#range, run: this.#run, oldKeys, keyFormat: KEY_FORMAT });
  }
}
