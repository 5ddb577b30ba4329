// The route of a message or an arrow: a polyline with rounded corners.

import type { Point } from './geometry';

export interface Route {
  corners: readonly Point[];
  /** The route as short straight segments, with the corners rounded. */
  points: Point[];
  /** The distance along the route to each of `points`. */
  lengths: number[];
}

/** A route through `corners`, each rounded with at most `radius` px. */
export function roundedRoute(corners: readonly Point[], radius: number): Route {
  const points: Point[] = [];
  const push = (point: Point): void => {
    const last = points.at(-1);
    if (!last || Math.abs(last.x - point.x) + Math.abs(last.y - point.y) > 0.01) points.push(point);
  };
  corners.forEach((corner, index) => {
    const before = corners[index - 1];
    const after = corners[index + 1];
    if (!before || !after) {
      push(corner);
      return;
    }
    const reach = Math.min(radius, distance(before, corner) / 2, distance(corner, after) / 2);
    const from = towards(corner, before, reach);
    const to = towards(corner, after, reach);
    for (let step = 0; step <= 4; step += 1) push(bend(from, corner, to, step / 4));
  });
  const lengths = [0];
  for (let index = 1; index < points.length; index += 1) {
    lengths.push((lengths[index - 1] ?? 0) + distance(points[index - 1] as Point, points[index] as Point));
  }
  return { corners, points, lengths };
}

/** The point and heading at a fraction (0 to 1) of the route. The heading is in degrees, with 0 pointing right. */
export function pointAlong({ points, lengths }: Route, fraction: number): Point & { angle: number } {
  const total = lengths.at(-1) ?? 0;
  const target = Math.min(1, Math.max(0, fraction)) * total;
  let index = lengths.findIndex((length) => length >= target);
  if (index < 1) index = Math.min(1, points.length - 1);
  const from = points[index - 1] ?? points[0] ?? { x: 0, y: 0 };
  const to = points[index] ?? from;
  const start = lengths[index - 1] ?? 0;
  const piece = (lengths[index] ?? 0) - start;
  const share = piece > 0 ? (target - start) / piece : 0;
  return {
    x: from.x + (to.x - from.x) * share,
    y: from.y + (to.y - from.y) * share,
    angle: (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI,
  };
}

export function svgPath({ points }: Route): string {
  return points.map(({ x, y }, index) => `${index === 0 ? 'M' : 'L'}${round(x)} ${round(y)}`).join('');
}

/** Rounds to 0.1 px, so that invisible changes cause no DOM writes. */
export const round = (value: number): number => Math.round(value * 10) / 10;

const distance = (a: Point, b: Point): number => Math.hypot(a.x - b.x, a.y - b.y);

function towards(from: Point, to: Point, length: number): Point {
  const whole = distance(from, to);
  const share = whole === 0 ? 0 : length / whole;
  return { x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share };
}

/** A point of the quadratic Bézier curve from `a` to `b` whose control point is `corner`. */
function bend(a: Point, corner: Point, b: Point, t: number): Point {
  const u = 1 - t;
  return {
    x: u * u * a.x + 2 * u * t * corner.x + t * t * b.x,
    y: u * u * a.y + 2 * u * t * corner.y + t * t * b.y,
  };
}

/** Removes `start` px from the route's beginning and `end` px from its end. The middle tenth always remains. */
export function trimRoute(route: Route, start: number, end: number): Route {
  const total = route.lengths.at(-1) || 1;
  const [from, to] = [Math.min(start, total * 0.45), Math.max(total - end, total * 0.55)];
  const between = route.points.filter(
    (_, index) => (route.lengths[index] ?? 0) > from && (route.lengths[index] ?? 0) < to,
  );
  return roundedRoute([pointAlong(route, from / total), ...between, pointAlong(route, to / total)], 0);
}
