// Keeps JSON values in the browser tab's session storage, so that they outlive a reload. Embeds do not use it.

export interface TabStorage {
  /** Null if there is no such value. The caller checks its shape. */
  read(key: string): unknown;
  /** Null removes the value. Returns false if the browser refuses to store a value; a removal always counts as done. */
  write(key: string, value: unknown): boolean;
}

/** An embed stores nothing. */
export const noStorage: TabStorage = { read: () => null, write: () => true };

/** Includes the page's path, because several copies of the playground may be served from one origin. */
export const storageKey = (key: string, page = location.pathname) =>
  `highwater ${page.replace(/index\.html$/, '')} ${key}`;

/** The site's link *Play* sets this, so that the playground returns to the tab's run and doesn't start afresh. */
export const RETURN_KEY = 'return to run';

/** Browsers throw when storage is forbidden, as in a sandboxed frame, or full. The result is then undefined. */
export function tryStorage<T>(work: () => T): T | undefined {
  try {
    return work();
  } catch {
    return undefined;
  }
}

export const tabStorage: TabStorage = {
  read: (key) => tryStorage(() => JSON.parse(sessionStorage.getItem(storageKey(key)) ?? 'null')) ?? null,
  write: (key, value) =>
    tryStorage(() => {
      // Remove first, so that no stale value is left if the new one exceeds the quota.
      sessionStorage.removeItem(storageKey(key));
      if (value !== null) sessionStorage.setItem(storageKey(key), JSON.stringify(value));
      return true;
    }) ?? value === null,
};
