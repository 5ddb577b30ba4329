// Spatial navigation: finds the nearest focus target in an arrow key's direction, in any layout.

import { middle, type Rect } from './geometry';

export type Direction = 'left' | 'right' | 'up' | 'down';

/**
 * The nearest stop in that direction, if any. Left and right prefer stops in line; up and down also reach stops between
 * rows.
 */
export function nearest(stops: ReadonlyMap<string, Rect>, from: string, direction: Direction): string | null {
  const start = stops.get(from);
  if (!start) return null;
  const origin = middle(start);
  const across = direction === 'left' || direction === 'right';
  const forward = direction === 'right' || direction === 'down' ? 1 : -1;
  let best: string | null = null;
  let least = Number.POSITIVE_INFINITY;
  for (const [key, rect] of stops) {
    if (key === from) continue;
    const { x, y } = middle(rect);
    const ahead = (across ? x - origin.x : y - origin.y) * forward;
    if (ahead < 2) continue;
    const aside = across ? outside(origin.y, rect.y, rect.height) : outside(origin.x, rect.x, rect.width);
    const cost = ahead + (across && aside > 0 ? far : 0) + aside * 1.5;
    if (cost < least) {
      least = cost;
      best = key;
    }
  }
  return best;
}

/** More than any board is wide. */
const far = 100_000;

/** The distance from a coordinate to an interval. */
const outside = (point: number, start: number, length: number): number =>
  Math.max(0, start - point, point - (start + length));
