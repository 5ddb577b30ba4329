import type { Place } from '../../../types/view';
import type { State } from '../store/state';
import { type LeftRun, viewOf } from './left_run';

/** A paused run of which nothing later than this place has been watched, with the layout and the choices of `state`. */
export function shownOnlyAt(at: Place, state: State, partition = state.openPartition): LeftRun {
  const timeline = { visited: at, partition, furthest: at };
  return { at, movement: null, pausesAtSuggestion: true, timeline, ...viewOf(state) };
}
