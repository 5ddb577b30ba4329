// All that the user has done on the page, as plain data that outlives a reload. The page's URL cannot serve for that:
// it has only the run on screen, and is written with a delay. The saved work has every branch, that is, every version
// of the run that the user can return to. The names of the fields are a stored format, and must not change.

import type { ActView } from '../../../types/view';
import { type Branch, lastUserAct, type StoryMetadata } from '../run/branch';
import type { LeftRun } from '../run/left_run';
import type { SavedRun } from '../run/readable_run';
import type { Intent } from '../store/intent';
import type { ShownRun, State } from '../store/state';

/** What a branch has besides its story, its fork point and its run. */
export interface BranchFields extends Pick<Branch, 'id' | 'title'> {
  /** The user's acts on this branch since it forked from its parent, kept up to date until they leave it. */
  acts: readonly ActView[];
  /** Null until the user first leaves it. */
  left: LeftRun | null;
  /** Made by undo. It is a prefix of another branch, so the list of branches omits it. */
  isPrefix: boolean;
}

export interface SavedBranch extends BranchFields, SavedRun {
  /** Where the branch forked from its parent. */
  parted: Branch['forkPoint'];
  /**
   * Indexes into `heads` (a story's name and title) and `texts` (its text) of `SavedBranches`. Most branches share
   * both.
   */
  head: number;
  text: number;
}

export interface SavedBranches {
  heads: (StoryMetadata | null)[];
  texts: string[];
  /** In the order in which they were last shown. */
  all: SavedBranch[];
  /** Ids: the branch on screen, and the redo stack. */
  current: number;
  undone: number[];
}

export interface SavedWork {
  format: 1;
  branches: SavedBranches;
  /** How the page was set, whichever run it showed. */
  view: Partial<State>;
  /** The user's requests (intents) that were still waiting for the engine, with their `kind` under the name `want`. */
  waiting: { want: Intent['kind'] }[];
}

/** Whether it is free play, but in another cluster than the one that the plain address opens. */
export const isOtherCluster = ({ isFreePlay, freePlayCluster }: ShownRun): boolean =>
  isFreePlay && freePlayCluster !== 0;

/** Whether the page holds more than a shipped story or the untouched start of free play. */
export function hasWork({ shownRun, story, branches, queuedActCount }: State): boolean {
  if (shownRun === null) return false;
  // Only shipped stories have a name.
  const isOwnStory = story?.name === null && !shownRun.isFreePlay;
  const hasActed = queuedActCount > 0 || lastUserAct(shownRun.timeline) !== undefined;
  return isOwnStory || isOtherCluster(shownRun) || branches.length > 1 || hasActed;
}

/** Only the page itself writes this, so a shallow check is enough. */
export function isSavedWork(value: unknown): value is SavedWork {
  const { format, branches } = (value ?? {}) as Partial<SavedWork>;
  return format === 1 && Array.isArray(branches?.all) && branches.all.some(({ id }) => id === branches.current);
}
