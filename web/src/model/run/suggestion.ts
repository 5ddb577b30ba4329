// Asks the engine what to try next in free play. A reel has its suggestions recorded, so this loads with the engine.

import type { Suggestion } from '../../../types/explain';
import { lastWhere } from '../../engine/sorted';
import type { Timeline } from '../../engine/timeline';
import { isSendingSteadily, lookAheadMicros } from '../playback/free_play';
import { countUpTo, groupMoments, MIN_STOP_WEIGHT } from '../playback/grouping';
import { offeredWaitEnd } from '../playback/waits';
import type { ShownRun } from '../store/state';
import { narratedAct } from './narration';
import type { Run } from './run';

/**
 * Suggestions are costly, as the engine tries each on a copy of the run. So one is cached until another moment has
 * passed. A timeline is replaced whenever the run grows, but its acts stay the same objects until they are undone.
 */
const cache = new WeakMap<
  object,
  { momentCount: number; second: number; isSettling: boolean; suggestion: Suggestion | null }
>();

/** The brokers learn of the controller's decision within this time, which may change what is worth trying. */
const SETTLING_MICROS = 20_000;

/** The last answer of `hasMomentPastEnd` for each timeline. */
const momentsPastEnd = new WeakMap<Timeline, boolean>();

/** Looks ahead on a copy. A run that was opened from a link, or cut short by undo, ends at the place on screen. */
function hasMomentPastEnd(run: Run, { timeline, board }: Pick<ShownRun, 'timeline' | 'board'>): boolean {
  if (!momentsPastEnd.has(timeline)) {
    const fork = run.fork();
    fork.extendBy(lookAheadMicros(board));
    const last = groupMoments(fork.timeline, fork.timeline.end).findLast(({ weight }) => weight >= MIN_STOP_WEIGHT);
    momentsPastEnd.set(timeline, last !== undefined && last.place.position > timeline.end.position);
    fork.free();
  }
  return momentsPastEnd.get(timeline) ?? true;
}

/**
 * What to try next in free play. An `urgent` suggestion is offered at once, any other only when nothing more is about
 * to happen. Steady sending never comes to rest, so there the engine is asked each second until it has one.
 */
export function suggestionAt(
  run: Run,
  shownRun: Omit<ShownRun, 'suggestion' | 'isTourOver'>,
  isPlaying: boolean,
  isReady: (position: number) => boolean,
): Suggestion | null {
  const { narration, nextAction, timeline, position, time, board, groups } = shownRun;
  const isSteady = isSendingSteadily(board);
  const lastMoment = lastWhere(groups, ({ place }) => place.position <= position)?.place;
  const isSettling = lastMoment !== undefined && time - lastMoment.time < SETTLING_MICROS;
  const hasMomentAhead = nextAction === 'step' || (isPlaying && isSettling);
  const isFutureUncomputed = timeline.end.time <= time;
  // Playback is about to compute the future itself.
  const mayMoreHappen = () => hasMomentAhead || (isFutureUncomputed && (isPlaying || hasMomentPastEnd(run, shownRun)));
  // Only retries lie between here and a failure that playback won't go to by itself.
  const isAtRest = () => offeredWaitEnd(shownRun) !== null || !mayMoreHappen();
  if (narration !== null && (narration.urgent || !(isSteady || isAtRest()))) return narration.urgent;
  const key = narratedAct(timeline, position) ?? run;
  const momentCount = narration === null ? 0 : countUpTo(timeline.moments, position);
  const second = Math.floor(time / 1_000_000);
  const cached = cache.get(key);
  const isDue =
    cached?.isSettling !== isSettling || (isSteady && cached.suggestion === null && cached.second !== second);
  if (cached?.momentCount !== momentCount || isDue) {
    if (!isReady(position)) return null;
    cache.set(key, { momentCount, second, isSettling, suggestion: run.session.suggestion(position) });
  }
  return cache.get(key)?.suggestion ?? null;
}
