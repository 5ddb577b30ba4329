// Reads the work that releases up to 0.13.0 have saved. Of how a branch was left, they stored only the place, as `at`.
// Their `view` has the selection, the open partition and the produce form of the run on screen, but not the dock.

import type { Place } from '../../../types/view';
import { shownOnlyAt } from '../run/paused_run';
import { openingTab } from '../store/dock';
import { initialState } from '../store/state';
import type { SavedBranch, SavedWork } from './saved_work';

export function upgradedWork(work: SavedWork): SavedWork {
  const { branches, view } = work;
  const state = { ...initialState, ...view };
  const upgraded = ({ at, ...branch }: SavedBranch & { at?: Place }): SavedBranch => {
    const shown = branch.id === branches.current ? state : { ...initialState, draft: state.draft };
    return at ? { ...branch, left: shownOnlyAt(at, shown) } : branch;
  };
  const dock = view.selected && openingTab(state, 'inspector');
  return { ...work, branches: { ...branches, all: branches.all.map(upgraded) }, view: { ...view, ...dock } };
}
