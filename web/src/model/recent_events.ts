// How many of the events up to a position the page needs. Reading an event replays its step.

import type { Timeline } from '../engine/timeline';
import type { Mark } from '../engine/view';
import { firstFrom } from './grouping';

/** Lines of the running log. */
export const LOG_LINES = 12;
/** Truncated records stay on the stage for this long (µs), or until others take their place. */
export const CUT_SHOWN = 250_000;

/** The last event is enough, unless the stage has truncated records to show. */
export function eventsNeeded({ moments }: Timeline, { position, time }: Mark): number {
  for (let index = firstFrom(moments, position + 1) - 1; ; index--) {
    const moment = moments[index];
    if (moment === undefined || time - moment.time > CUT_SHOWN) return 1;
    if (moment.kind === 'truncated') return LOG_LINES;
  }
}
