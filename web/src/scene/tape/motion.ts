// What moves on a tape between two boards: committed records glide through the line, and truncated ones drop out of
// their row. Both depend only on the place in the run, and not on the frame before, so seeking is exact.

import type { Place, Tape } from '../../engine/view';
import { wallMsAt } from '../../model/playback/schedule';
import type { Frame } from '../frame';
import { clamp } from '../geometry';

/** In playback time. A board may be `delayMs` old, so a movement that began any sooner would begin with a jump. */
const MOVEMENT = { delayMs: 100, durationMs: 400 };
/** A larger rise skips the other marks, because faster marks would flicker. */
const MAX_MARKS_PER_RISE = 8;
/** At a high rate many rises glide at once. They must not push the uncommitted records out of the column. */
const MAX_MARKS = 12;

/** From 0 to 1, for the movement that a step has started. While paused, and with reduced motion, it is over at once. */
export function progressSince(step: Place, { animates, playback, board, time }: Frame): number {
  // Playback has not shown what came before the story's `begin`.
  if (!animates || playback === undefined || step.time <= 0) return 1;
  const { schedule, speed } = playback;
  // Where playback holds for a moment to be read, the movement is over.
  const now = wallMsAt(schedule, { position: board.position, time }, 'leaving');
  return clamp(((now - wallMsAt(schedule, step)) / speed - MOVEMENT.delayMs) / MOVEMENT.durationMs, 0, 1);
}

/** Not a whole number while marks glide. Otherwise it is the tape's own `line`. */
export function offsetAtLine({ line, rises }: Tape, frame: Frame): number {
  let remaining = 0;
  for (const rise of rises) {
    const progress = progressSince(rise, frame);
    if (progress === 1) break;
    remaining += Math.min(rise.records, MAX_MARKS_PER_RISE) * (1 - progress);
  }
  return line - Math.min(remaining, MAX_MARKS);
}
