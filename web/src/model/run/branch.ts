// A branch is a run that the user can return to. A run is left behind as a branch when the user acts in its past, or
// opens another story or a link. A branch is named after the user's first action in it.

import type { Sentence } from '../../../types/explain';
import type { ActView, Place } from '../../../types/view';
import type { Timeline } from '../../engine/timeline';

/** Describes a story, without its text. */
export interface StoryMetadata {
  /** The name of a shipped story; null for any other. */
  name: string | null;
  title: string;
  summary: string;
  /** Set if the story is a level of the course. */
  level?: string;
  /** Set if the map has opened free play at this lesson of the tour. */
  lesson?: number;
  /** Sums up the run from which the tour has led to this one. */
  recap?: Sentence;
  /** The run plays a challenge's solution, so reaching the goal in it does not count. */
  showsSolution?: boolean;
}

/** How the tour has led to a run of free play. */
export type TourOrigin = Pick<StoryMetadata, 'lesson' | 'recap'>;

export interface Branch {
  id: number;
  /** The story it started from. */
  story: StoryMetadata | null;
  /** That story's text. */
  text: string;
  /** The name that the user gave it. */
  title: string | null;
  /** The act that created it; null for the unchanged story. */
  firstAct: Pick<ActView, 'label' | 'time' | 'preparedFor'> | null;
  /** How many of the user's acts followed the first. */
  laterActCount: number;
  /** Where it forked, and from which branch; null for the first run of a story. */
  forkPoint: ForkPoint | null;
}

export interface ForkPoint extends Place {
  /** The id of the parent branch. */
  from: number;
}

/** A shipped story is identified by its name. Any other story has no name, and is identified by its metadata object. */
export function isSameStory(a: StoryMetadata | null, b: StoryMetadata | null): boolean {
  return a === b || (a?.name != null && a.name === b?.name);
}

/** The user's acts after a position, by default all of them. `isUserAction` tells them from the story's. */
export function userActsAfter({ acts }: Timeline, position = Number.NEGATIVE_INFINITY): ActView[] {
  return acts.filter((act) => act.isUserAction && !act.isIncidental && act.position > position);
}

/** Where the user's first press after a position begins. That may be a line that the page has added to the press. */
export function firstUserActAfter({ acts }: Timeline, position: number): ActView | undefined {
  return acts.find((act) => act.isUserAction && act.position > position);
}

export function lastUserAct({ acts }: Timeline): ActView | undefined {
  return acts.findLast(({ isUserAction }) => isUserAction);
}

/** Whether the run after a place is worth keeping as a branch: it has acts or captions, or the user has watched it. */
export function isWorthKeeping({ acts, captions }: Timeline, { position, time }: Place, furthestShown: Place): boolean {
  const isAhead = (mark: Place) => mark.position > position;
  return acts.some(isAhead) || captions.some(isAhead) || isAhead(furthestShown) || furthestShown.time > time;
}
