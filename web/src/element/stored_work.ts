// Keeps the user's work (all versions of the run that they can return to, and what is on screen) in the tab's storage,
// so that it survives a reload. The work belongs to one entry of the browser's history.

import { isSavedWork, type SavedWork } from '../model/saved/saved_work';
import { RETURN_KEY, type TabStorage } from '../model/saved/tab_storage';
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
  storage.write(WORK_KEY, work && { entryId, work, branchByEntry: history.branchByEntry });
}

/** The work that was saved for the current entry of the history, or that the site's link *Play* returns to. */
export function findWork(storage: TabStorage, history: PageHistory): SavedWork | null {
  const lastEntryId = storage.read(LAST_ENTRY_KEY);
  const isReturning = storage.read(RETURN_KEY) === true;
  storage.write(RETURN_KEY, null);
  history.recoverEntryId(lastEntryId);
  const { entryId, work, branchByEntry = {} } = Object(storage.read(WORK_KEY));
  if (typeof entryId !== 'string' || !isSavedWork(work)) return null;
  if (isReturning && entryId === lastEntryId && belongsUnderPlay(work)) history.updateEntryState({ entryId });
  if (history.entryState.entryId !== entryId) return null;
  history.branchByEntry = branchByEntry;
  return work;
}

/** A shipped story and a level of the course belong under *Learn*. */
function belongsUnderPlay({ branches: { all, heads, current } }: SavedWork): boolean {
  const story = heads[all.find(({ id }) => id === current)?.head ?? 0];
  return !story?.name && !story?.level;
}
