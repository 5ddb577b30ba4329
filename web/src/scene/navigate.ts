// Spatial navigation: finds the nearest focus target in an arrow key's direction, in any layout.

import { middle, type Rect } from './geometry';

export type Direction = 'left' | 'right' | 'up' | 'down';

/**
 * The key of the nearest target in that direction, if any. Left and right prefer targets in the same row; up and down also reach
 * targets between rows.
 */
export function nearest<Key>(targets: ReadonlyMap<Key, Rect>, from: Key, direction: Direction): Key | null {
  const start = targets.get(from);
  if (!start) return null;
  const origin = middle(start);
  const isHorizontal = direction === 'left' || direction === 'right';
  const forward = direction === 'right' || direction === 'down' ? 1 : -1;
  let best: Key | null = null;
  let lowestCost = Number.POSITIVE_INFINITY;
  for (const [key, rect] of targets) {
    if (key === from) continue;
    const { x, y } = middle(rect);
    const ahead = (isHorizontal ? x - origin.x : y - origin.y) * forward;
    if (ahead < MIN_AHEAD_PX) continue;
    const aside = isHorizontal
      ? distanceToInterval(origin.y, rect.y, rect.height)
      : distanceToInterval(origin.x, rect.x, rect.width);
    const cost = ahead + (isHorizontal && aside > 0 ? OFF_ROW_PENALTY : 0) + aside * SIDEWAYS_WEIGHT;
    if (cost < lowestCost) {
      lowestCost = cost;
      best = key;
    }
  }
  return best;
}

const [MIN_AHEAD_PX, SIDEWAYS_WEIGHT] = [2, 1.5];
/** A cost penalty larger than any distance on screen. */
const OFF_ROW_PENALTY = 100_000;

/** The distance from a coordinate to an interval. */
const distanceToInterval = (point: number, start: number, length: number): number =>
  Math.max(0, start - point, point - (start + length));
