// What a writer has changed in a figure. It outlives the dialog and, on the full page, a reload.

import type { TabStorage } from '../../../model/saved/tab_storage';

const STORAGE_KEY = 'figure';

/** What differs from the proposal at one mark. */
export interface MarkEdit {
  headline?: string | undefined;
  text?: string | undefined;
  isLeftOut?: boolean | undefined;
}

/** The keys of the first and the last mark, and the moment of the run for which they were chosen. */
export type ChosenRange = Record<'moment' | 'first' | 'last', string>;

/**
 * A key ends with the name of its proposed headline. During steady sending, 0.4.0 named a follower's removal from the
 * ISR after its effect, and a loss after any outage that came with it.
 */
const newNameOf = (oldKey: string) =>
  oldKey.endsWith(' under-replicated') ? / steady-dropped-from-isr$/ : / (more-)?lost$/;

const ifString = (value: unknown) => (typeof value === 'string' ? value : undefined);

export class FigureEdits {
  readonly #marks = new Map<string, MarkEdit>();
  #range: ChosenRange | null = null;
  /** 0.4.0 stored no version. */
  #hasOldKeys: boolean;

  constructor(private readonly storage: TabStorage) {
    const { version, marks, range } = Object(storage.read(STORAGE_KEY));
    this.#hasOldKeys = version === undefined;
    for (const [key, edit] of Object.entries(Object(marks))) {
      const { headline, text, isLeftOut } = Object(edit);
      this.#marks.set(key, { headline: ifString(headline), text: ifString(text), isLeftOut: isLeftOut === true });
    }
    const { moment, first, last } = Object(range);
    if ([moment, first, last].every(ifString)) this.#range = { moment, first, last };
  }

  /** Moves what 0.4.0 stored for a mark that has another key now. `keys` are those of the run's marks. */
  migrate(keys: readonly string[]): void {
    if (!this.#hasOldKeys) return;
    this.#hasOldKeys = false;
    const range = this.#range;
    const stored = [
      ...this.#marks.keys(),
      ...(range ? [range.first, range.last, range.moment.replace(/^\d+ /, '')] : []),
    ];
    const unclaimed = keys.filter((key) => !stored.includes(key));
    for (const old of new Set(stored.filter((key) => !keys.includes(key)))) {
      const act = old.replace(/ \S+$/, '');
      const key = unclaimed.find((key) => key.replace(newNameOf(old), '') === act);
      if (!key) continue;
      this.#marks.set(key, { ...this.of(old), ...this.of(key) });
      for (const part of ['moment', 'first', 'last'] as const)
        if (range?.[part].endsWith(old)) range[part] = range[part].slice(0, -old.length) + key;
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

  #save(): void {
    this.storage.write(STORAGE_KEY, { version: 2, marks: Object.fromEntries(this.#marks), range: this.#range });
  }
}
