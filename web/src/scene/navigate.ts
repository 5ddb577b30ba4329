// Spatial navigation: finds the nearest focus target in an arrow key's direction, in any layout.

import { bottom, middle, type Rect, right } from './geometry';

export type Direction = 'left' | 'right' | 'up' | 'down';

const MIN_AHEAD_PX = 2;
/** How much more a px to the side costs than a px ahead. */
const SIDEWAYS_WEIGHT = 1.5;
/** The cost of leaving the row with the left or right key. It is larger than any distance on screen. */
const OFF_ROW_COST = 100_000;

/** The key of the nearest target in that direction, if any. Left and right prefer targets in the same row. */
export function nearestInDirection<Key>(targets: ReadonlyMap<Key, Rect>, from: Key, direction: Direction): Key | null {
  const start = targets.get(from);
  if (!start) return null;
  const { x, y } = middle(start);
  const isHorizontal = direction === 'left' || direction === 'right';
  const candidates = [...targets].flatMap(([key, rect]) => {
    const dx = middle(rect).x - x;
    const dy = middle(rect).y - y;
    const ahead = { right: dx, left: -dx, down: dy, up: -dy }[direction];
    const aside = isHorizontal ? Math.max(0, rect.y - y, y - bottom(rect)) : Math.max(0, rect.x - x, x - right(rect));
    const cost = ahead + aside * SIDEWAYS_WEIGHT + (isHorizontal && aside > 0 ? OFF_ROW_COST : 0);
    return ahead < MIN_AHEAD_PX ? [] : { key, cost };
  });
  return candidates.sort((a, b) => a.cost - b.cost)[0]?.key ?? null;
}
