// What sets a card or a group's member apart from the page and from its neighbours. Only brokers are boxes.

import { bottom, type Rect, right } from '../geometry';
import type { Shape } from '../shape';
import type { Typography } from '../typesetting';

/** In em: cards that are further apart need no line, and a line ends this far from their corners. */
const HAIRLINE = { maxGap: 1, inset: 0.45 };

/** The outline of a card that is in trouble, or the highlight behind one that the caption mentions. */
export function backdropOf(rect: Rect, isInTrouble = false, isHighlighted = false): Shape[] {
  if (isInTrouble) return [{ part: 'card', rect, look: 'downCard', corners: 'cell' }];
  return isHighlighted ? [{ part: 'card', rect, look: 'glow', corners: 'cell' }] : [];
}

/** A line in the middle of each narrow gap, above a card and left of it. */
export function hairlines(cards: readonly { rect: Rect }[], { em }: Typography): Shape[] {
  const rects = cards.map(({ rect }) => rect);
  const inset = HAIRLINE.inset * em;
  const isNarrow = (gap: number) => gap >= 0 && gap <= HAIRLINE.maxGap * em;
  const line = (rect: Rect): Shape => ({ part: 'hairline', rect, look: 'lineBar' });
  return rects.flatMap(({ x, y, width, height }) => {
    const above = rects.find((other) => isNarrow(y - bottom(other)) && other.x < x + width && right(other) > x);
    const before = rects.find((other) => isNarrow(x - right(other)) && other.y === y);
    return [
      above && { x: x + inset, y: Math.floor((bottom(above) + y) / 2), width: width - 2 * inset, height: 1 },
      before && { x: Math.floor((right(before) + x) / 2), y: y + inset, width: 1, height: height - 2 * inset },
    ].flatMap((rect) => (rect ? line(rect) : []));
  });
}
