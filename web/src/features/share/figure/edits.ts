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

const ifString = (value: unknown) => (typeof value === 'string' ? value : undefined);

export class FigureEdits {
  readonly #marks = new Map<string, MarkEdit>();
  #range: ChosenRange | null = null;

  constructor(private readonly storage: TabStorage) {
    const { marks, range } = Object(storage.read(STORAGE_KEY));
    for (const [key, edit] of Object.entries(Object(marks))) {
      const { headline, text, isLeftOut } = Object(edit);
      this.#marks.set(key, { headline: ifString(headline), text: ifString(text), isLeftOut: isLeftOut === true });
    }
    const { moment, first, last } = Object(range);
    if ([moment, first, last].every(ifString)) this.#range = { moment, first, last };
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
    this.storage.write(STORAGE_KEY, { marks: Object.fromEntries(this.#marks), range: this.#range });
  }
}
