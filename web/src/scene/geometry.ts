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

/** A rectangle that is larger by `dx` on each side and by `dy` above and below, or smaller if they are negative. */
export function inflate({ x, y, width, height }: Rect, dx: number, dy = dx): Rect {
  return { x: x - dx, y: y - dy, width: Math.max(0, width + 2 * dx), height: Math.max(0, height + 2 * dy) };
}

/** The rectangle of this size whose centre is the point. */
export function rectAround({ x, y }: Point, width: number, height: number): Rect {
  return { x: x - width / 2, y: y - height / 2, width, height };
}
