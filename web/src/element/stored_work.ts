// Keeps the user's work (all versions of the run that they can return to, and what is on screen) in the tab's storage,
// so that it survives a reload. The work belongs to one entry of the browser's history.

import { isSavedWork, type SavedWork } from '../model/saved/saved_work';
import type { TabStorage } from '../model/saved/tab_storage';
import type { Store } from '../model/store/store';
import type { PageHistory } from './page_history';

export const WORK_KEY = 'work';
/** Stores the id of the history entry that was shown last, from which `findWork` recovers an entry's lost id. */
const LAST_ENTRY_KEY = 'last entry';

export function saveWork(storage: TabStorage, history: PageHistory, store: Store | null): void {
  const { entryId } = history.entryState;
  storage.write(LAST_ENTRY_KEY, entryId ?? null);
  // While no run is shown or a story is still opening, saving would overwrite work that has not been restored yet.
  if (!entryId || store === null || store.state.shownRun === null || history.isOpening) return;
  const work = store.savedWork();
  storage.write(WORK_KEY, work && { entryId, work });
}

/** The work that was saved for the current entry of the history. */
export function findWork(storage: TabStorage, history: PageHistory): SavedWork | null {
  history.recoverEntryId(storage.read(LAST_ENTRY_KEY));
  const { entryId } = history.entryState;
  const saved = storage.read(WORK_KEY) as { entryId?: unknown; work?: unknown } | null;
  return entryId && saved?.entryId === entryId && isSavedWork(saved.work) ? saved.work : null;
}
