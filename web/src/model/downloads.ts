// Tells the user about downloads that they wait for: a slow one gets a notice, and a failed one can be tried again.

import { inTime } from '../engine/download';
import { type Part, partMissing, type Trouble } from '../text/trouble';
import type { Presenter } from './presenter';

/** A download that is quicker than this (ms) is not mentioned. */
const NOTICE_DELAY_MS = 300;

/** Awaits `pending`, the download of a part of the page; null if it fails. `retry` is then what *Try again* does. */
export type Download = <T>(part: Part, pending: Promise<T>, retry: () => void) => Promise<T | null>;

export class Downloads {
  readonly #presenter: Presenter;
  #failure: { trouble: Trouble; part: Part | null; retry: () => void } | null = null;
  #isClosed = false;

  constructor(presenter: Presenter) {
    this.#presenter = presenter;
  }

  readonly download: Download = async (part, pending, retry) => {
    const notice = setTimeout(() => this.#isClosed || this.#presenter.set({ loading: part }), NOTICE_DELAY_MS);
    const loaded = await inTime(part, pending).catch(() => null);
    clearTimeout(notice);
    if (this.#isClosed) return null;
    if (this.#presenter.state.loading === part) this.#presenter.set({ loading: null });
    if (loaded === null) this.fail(partMissing(part), retry, part);
    else if (this.#shownFailure?.part === part) this.#presenter.set({ trouble: null });
    return loaded;
  };

  /** Shows a failure above whatever is on screen. */
  fail(trouble: Trouble, retry: () => void, part: Part | null = null): void {
    this.#failure = { trouble, part, retry };
    this.#presenter.set({ trouble });
  }

  /** Tries again if the trouble on screen is a failed download, and returns whether it was. */
  retry(): boolean {
    const failure = this.#shownFailure;
    if (failure === null) return false;
    this.#presenter.set({ trouble: null });
    failure.retry();
    return true;
  }

  close(): void {
    this.#isClosed = true;
  }

  get #shownFailure() {
    return this.#failure?.trouble === this.#presenter.state.trouble ? this.#failure : null;
  }
}
