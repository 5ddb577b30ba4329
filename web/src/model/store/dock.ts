// The Inspect dock beside the stage, which shows one tab at a time.

import type { Tab } from './intent';
import type { State } from './state';

/**
 * The tabs that give way to one another as the user selects, asks and acts; `happened` is the event log. Any other tab
 * is one to work in: an act or a menu does not replace it.
 */
const PASSING_TABS: readonly Tab[] = ['happened', 'why', 'inspector', 'produce', 'change'];

/** Whether a tab waits for the engine. A reel has what the passing tabs and *Internals* show. */
export const needsSession = (tab: Tab): boolean => !PASSING_TABS.includes(tab) && tab !== 'internals';

export const isTabOpen = (state: State, tab: Tab): boolean => state.sideOpen && state.tab === tab;

/** These tabs follow the run only while it stands still. */
export const isInStillTab = (state: State): boolean => isTabOpen(state, 'metrics') || isTabOpen(state, 'story');

export const isInWorkTab = ({ sideOpen, tab }: State): boolean => sideOpen && !PASSING_TABS.includes(tab);

/** The change of state that opens the dock at a tab. */
export function openingTab(state: State, tab: Tab): Partial<State> {
  return {
    sideOpen: true,
    tab,
    tabChoice: null,
    answerAt: null,
    // The layer stays for the inspector, because its items are selected there.
    internals: tab === 'internals' || state.keepsInternals || (state.internals && tab === 'inspector'),
    failedStory: null,
  };
}

export function closingDock(state: State): Partial<State> {
  const tab = isInWorkTab(state) ? 'happened' : state.tab;
  return { ...openingTab(state, tab), sideOpen: false, lanesOpen: false, internals: state.keepsInternals };
}

/**
 * The selection for a link or a reload, which open the dock to show it. A broker's menu selects it too, but that is no
 * request for the dock.
 */
export const inspectedEntity = ({ selected, sideOpen }: State): State['selected'] => (sideOpen ? selected : null);
