// Saves the user's work (branches and view) when the page is hidden or left, and finds it again after a reload.

import { isSavedWork, type SavedWork } from '../model/saved_work';
import type { Store } from '../model/store';
import type { TabStorage } from '../model/tab_storage';
import type { AddressSync } from './address_sync';

const KEY = 'work';
/** The id of the history entry that was shown last. See `AddressSync.recoverEntryId`. */
const LAST_ENTRY_KEY = 'last entry';

export class WorkKeeper {
  readonly #storage: TabStorage;
  readonly #address: AddressSync;
  readonly #store: () => Store | null;

  constructor(storage: TabStorage, address: AddressSync, store: () => Store | null, signal: AbortSignal) {
    this.#storage = storage;
    this.#address = address;
    this.#store = store;
    addEventListener('pagehide', this.save, { signal });
    // Phones discard a hidden page without another event.
    document.addEventListener('visibilitychange', () => document.hidden && this.save(), { signal });
  }

  /** The work that belongs to this entry of the browser's history. */
  find(): SavedWork | null {
    this.#address.recoverEntryId(this.#storage.read(LAST_ENTRY_KEY));
    const { entryId } = this.#address.remembered;
    if (!entryId) return null;
    const saved = this.#storage.read(KEY) as { entryId?: unknown; work?: unknown } | null;
    return saved?.entryId === entryId && isSavedWork(saved.work) ? saved.work : null;
  }

  forget(): void {
    this.#storage.write(KEY, null);
  }

  readonly save = (): void => {
    const store = this.#store();
    const { entryId } = this.#address.remembered;
    this.#storage.write(LAST_ENTRY_KEY, entryId ?? null);
    // While a story is still opening, saving would overwrite work that has not been restored yet.
    if (!entryId || store === null || store.state.shown === null || this.#address.isOpening) return;
    const work = store.savedWork();
    this.#storage.write(KEY, work && { entryId, work });
  };
}
