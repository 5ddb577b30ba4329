// Points and rectangles, in px from the stage's top left corner.

export interface Point {
  x: number;
  y: number;
}

export interface Rect extends Point {
  width: number;
  height: number;
}

export const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);
/** If the limits contradict each other, `min` wins. */
export const clamp = (value: number, min: number, max: number): number => Math.max(min, Math.min(value, max));
export const right = (rect: Rect): number => rect.x + rect.width;
export const bottom = (rect: Rect): number => rect.y + rect.height;
export const middle = (rect: Rect): Point => ({ x: rect.x + rect.width / 2, y: rect.y + rect.height / 2 });
export const distance = (a: Point, b: Point): number => Math.hypot(a.x - b.x, a.y - b.y);
export const overlaps = (a: Rect, b: Rect) => a.x < right(b) && b.x < right(a) && a.y < bottom(b) && b.y < bottom(a);

/** The parts of a line that lie between obstacles, from left to right. */
export function freeStretches(line: Rect, obstacles: readonly Rect[]): Rect[] {
  const inLine = obstacles.filter((obstacle) => overlaps(line, obstacle));
  const starts = [...new Set([line.x, ...inLine.map(right)])].sort((a, b) => a - b);
  const endAfter = (x: number) =>
    Math.min(right(line), ...inLine.flatMap((other) => (right(other) > x ? other.x : [])));
  return starts.map((x) => ({ ...line, x, width: endAfter(x) - x })).filter(({ width }) => width > 0);
}

/** The rectangle of this size whose centre is the point. */
export function rectAround({ x, y }: Point, width: number, height: number): Rect {
  return { x: x - width / 2, y: y - height / 2, width, height };
}
