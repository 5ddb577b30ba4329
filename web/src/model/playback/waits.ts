// What playback does about a wait that follows the user's act. The engine says when the wait will end, and whether the
// user has to ask for that, as for a send that will fail. Any other wait is computed to its end, so that the schedule
// shortens it.

import type { NarratedWait } from '../../../types/explain';
import type { ShownRun } from '../store/state';
import { isSendingSteadily } from './free_play';

/** How long playback takes to the end of a wait that the user has asked for. */
export const WAIT_OUT_MS = 3500;

type Shown = Pick<ShownRun, 'narration' | 'timeline' | 'position'>;

/** The engine's forecast holds only if nobody acts, so there is none before the last act of a run that is replayed. */
function waitAt({ narration, timeline, position }: Shown): NarratedWait | undefined {
  return (timeline.acts.at(-1)?.position ?? 0) <= position ? narration?.wait : undefined;
}

/** The time at which the wait on screen ends, if playback goes there only when it is asked to. */
export function offeredWaitEnd(shown: Shown): number | null {
  const wait = waitAt(shown);
  return wait?.isOffered ? wait.until : null;
}

/**
 * The time up to which the run has to be computed for playback to shorten the wait on screen. A story needs none,
 * because it searches for its next moment. Steady sending looks ahead to a change of the ISR by itself, but not to the
 * periodic election.
 */
export function shortenedWaitEnd(shown: ShownRun): number | null {
  const { board, isFreePlay } = shown;
  const isNeeded = isSendingSteadily(board) ? board.problems?.some(({ kind }) => kind === 'offline') : isFreePlay;
  const wait = waitAt(shown);
  return isNeeded && wait && !wait.isOffered ? wait.until : null;
}
