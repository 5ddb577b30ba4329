// A lane is the way of one follower's fetches: from the end of its log to the right, across the rows, and back to the
// end of the log that it fetches from. It depends only on the rows and the room, so no record or message changes it.
//
// ```text
// leader    [A][B][ ] <-----+
//                     <--+  |
// follower  [A][ ] ------+  |
// follower  [A][ ] ---------+
// ```

import type { Point, Rect } from '../geometry';

/** In px: lanes that are any closer could not be pressed one by one. */
export const MIN_LANE_GAP = 8.5;
/** In em: the size of a lane's arrowhead, which is also the least distance between two of them. */
export const LANE_HEAD = 0.85;

/**
 * How far a lane is from the middle of the trunk (`x`), and its head from the middle of the source's log (`y`). `rows`
 * are those of all replicas. The lanes spread over the width of `room`, and their heads over its height. If they don't
 * fit, they all share the middle.
 */
export function laneOffset(
  follower: Rect,
  source: Rect,
  rows: readonly Rect[],
  room: Pick<Rect, 'width' | 'height'>,
  em: number,
): Point {
  const count = rows.length - 1;
  const gap = room.width / (count - 1);
  const headGap = room.height / count;
  if (count < 2 || gap < MIN_LANE_GAP || headGap < LANE_HEAD * em) return { x: 0, y: 0 };
  // No lanes cross if the nearest follower has the innermost, and the head that is nearest to its own side.
  const rowsBetween = rows.filter(({ y }) => (y - follower.y) * (y - source.y) < 0).length;
  const headFromTop = follower.y < source.y ? rowsBetween : count - 1 - rowsBetween;
  return { x: rowsBetween * gap - room.width / 2, y: (headFromTop + 0.5) * headGap - room.height / 2 };
}
