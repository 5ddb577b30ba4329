// A run as the user left it. Every way of leaving a run records this one value, and every way back shows it: from a
// story, a lesson or another cluster, after a reload, and after an act in the run's past has been undone. The run
// itself has the rest, which is how far it is computed and what undo takes back (`SavedRun`).

import type { Place } from '../../../types/view';
import type { Direction } from '../playback/playback';
import type { State } from '../store/state';

export interface Movement {
  direction: Direction;
  /** Where it was to stop, as after *Next*. */
  until?: Place | undefined;
}

/** It is part of the saved work, so the names of its fields are a stored format. */
export interface LeftRun {
  at: Place;
  /** Null if it was paused. A run that is only interrupted, as by a menu, is moving. */
  movement: Movement | null;
  pausesAtSuggestion: boolean;
  /** The timeline was planned to reach `visited`, and for this partition. `furthest` is the end of its watched part. */
  timeline: { visited: Place | null; partition: string | null; furthest: Place };
  layout: Pick<State, 'openPartition' | 'overview' | 'firstLane' | 'hasTakenOver'>;
  /** All runs of one story share these, so they come back only from another story. */
  choices: Pick<State, 'selected' | 'draft' | 'acksChosenAt' | 'acksAtTakeOver'>;
}

export function viewOf(state: State): Pick<LeftRun, 'layout' | 'choices'> {
  const { openPartition, overview, firstLane, hasTakenOver, selected, draft, acksChosenAt, acksAtTakeOver } = state;
  return {
    layout: { openPartition, overview, firstLane, hasTakenOver },
    choices: { selected, draft, acksChosenAt, acksAtTakeOver },
  };
}
