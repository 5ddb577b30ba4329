// All that the user has done on the page, as plain data that outlives a reload. A link has only the run on screen, and is
// written with a delay.

import type { ActMark, Mark } from '../engine/view';
import type { StoryHead } from './branch';
import { type ForkPoint, lastAct } from './branch';
import type { Intent } from './intent';
import type { State } from './state';

export interface SavedBranch {
  id: number;
  /** Indexes into `heads` and `texts`, which most branches share. */
  head: number;
  text: number;
  /** As `Session.byHand` writes it. */
  byHand: string;
  /** The last position that had been computed. */
  played: number;
  title: string | null;
  parted: ForkPoint | null;
  acts: readonly ActMark[];
  at: Mark;
  /** The furthest position that was shown. */
  seen: number;
  isPrefix: boolean;
}

export interface SavedBranches {
  heads: (StoryHead | null)[];
  texts: string[];
  /** In the order in which they were last shown. */
  all: SavedBranch[];
  current: number;
  undone: number[];
}

export interface SavedWork {
  format: 1;
  branches: SavedBranches;
  view: Pick<State, 'selected' | 'openPartition' | 'pace' | 'idleMessages' | 'diskLayer' | 'draft' | 'whatIf'>;
  /** Acts that were still waiting for the engine. */
  waiting: Intent[];
}

/** Whether the page holds more than a shipped story or untouched free play. */
export function hasWork({ shown, story, branches, actsWaiting }: State): boolean {
  if (shown === null) return false;
  const isOwnStory = story?.name === null && !shown.live;
  return isOwnStory || branches.length > 1 || actsWaiting > 0 || lastAct(shown.timeline) !== undefined;
}

/** Only the page itself writes this, so a shallow check is enough. */
export function isSavedWork(value: unknown): value is SavedWork {
  const { format, branches } = (value ?? {}) as Partial<SavedWork>;
  return format === 1 && Array.isArray(branches?.all) && branches.all.some(({ id }) => id === branches.current);
}
