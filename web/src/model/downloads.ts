// Tells the user about downloads that they wait for: a slow one gets a notice, and a failed one can be tried again.

import { withTimeout } from '../engine/download';
import { type LazyPart, partMissing, type Problem } from '../text/problem';
import type { Presenter } from './presenter';

/** A download that is quicker than this (ms) is not mentioned. */
const NOTICE_DELAY_MS = 300;

/** Awaits `pending`, the download of a part of the page; null if it fails. `retry` is then what *Try again* does. */
export type Download = <T>(part: LazyPart, pending: Promise<T>, retry: () => void) => Promise<T | null>;

export class Downloads {
  readonly #presenter: Presenter;
  #failure: { trouble: Problem; part: LazyPart | null; retry: () => void } | null = null;
  #isClosed = false;

  constructor(presenter: Presenter) {
    this.#presenter = presenter;
  }

  readonly download: Download = async (part, pending, retry) => {
    const notice = setTimeout(() => this.#isClosed || this.#presenter.set({ loadingPart: part }), NOTICE_DELAY_MS);
    const loaded = await withTimeout(part, pending).catch(() => null);
    clearTimeout(notice);
    if (this.#isClosed) return null;
    if (this.#presenter.state.loadingPart === part) this.#presenter.set({ loadingPart: null });
    if (loaded === null) this.fail(partMissing(part), retry, part);
    else if (this.#shownFailure?.part === part) this.#presenter.set({ problem: null });
    return loaded;
  };

  /** Shows a failure above whatever is on screen. */
  fail(trouble: Problem, retry: () => void, part: LazyPart | null = null): void {
    this.#failure = { trouble, part, retry };
    this.#presenter.set({ problem: trouble });
  }

  /** Tries again if the trouble on screen is a failed download, and returns whether it was. */
  retry(): boolean {
    const failure = this.#shownFailure;
    if (failure === null) return false;
    this.#presenter.set({ problem: null });
    failure.retry();
    return true;
  }

  close(): void {
    this.#isClosed = true;
  }

  get #shownFailure() {
    return this.#failure?.trouble === this.#presenter.state.problem ? this.#failure : null;
  }
}
