// Tries a failed download again: after growing pauses, and whenever the browser comes back online. This file is part of
// the small entry script, which passes the class on to the main script.

const DELAYS_MS = [2_000, 5_000, 10_000, 20_000, 40_000];

export class Retries {
  #failures = 0;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #retry: (() => unknown) | undefined;

  /** An attempt has failed. Returns false if the pauses are used up, so that only a new connection leads to `retry`. */
  schedule(retry: () => unknown): boolean {
    this.#cancel();
    this.#retry = retry;
    addEventListener('online', this.#run);
    const delay = DELAYS_MS[this.#failures++];
    if (delay) this.#timer = setTimeout(this.#run, delay);
    return Boolean(delay);
  }

  /** The download has succeeded, or is no longer wanted. */
  reset(): void {
    this.#cancel();
    this.#failures = 0;
  }

  readonly #run = (): void => {
    this.#cancel();
    this.#retry?.();
  };

  #cancel(): void {
    clearTimeout(this.#timer);
    removeEventListener('online', this.#run);
  }
}
