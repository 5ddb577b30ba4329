// What a writer has changed in a figure. It outlives the dialog and, on the full page, a reload.

import type { TabStorage } from '../../../src/model/saved/tab_storage';
import { type NamedMark, successorOf } from './former_keys';

const STORAGE_KEY = 'figure';
/** Drafts without this field are from before 0.8.0, whose marks had other keys. */
const KEY_FORMAT = 2;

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
  /** The keys that an earlier release stored. Each waits until its run is shared again, because only then can it be checked. */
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
    const range = this.#range;
    const missing = [...this.#oldKeys].filter((old) => !marks.some(({ key }) => key === old));
    // A mark that says the same is given out first. Only then does what a writer has typed take any mark of its act.
    for (const [old, isStrict] of [true, false].flatMap((isStrict) => missing.map((old) => [old, isStrict] as const))) {
      const { headline, text } = this.of(old);
      if (!this.#oldKeys.has(old) || (!isStrict && (headline ?? text) === undefined)) continue;
      const free = marks.filter(({ key }) => !this.#marks.has(key));
      const key = successorOf(old, this.#marks.has(old) ? free : marks, isStrict);
      if (!key) continue;
      this.#oldKeys.delete(old);
      for (const part of ['moment', 'first', 'last'] as const)
        if (range?.[part].endsWith(old)) range[part] = range[part].slice(0, -old.length) + key;
      if (this.#marks.has(old)) this.change(key, this.of(old));
      else this.#save();
    }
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
