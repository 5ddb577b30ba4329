// The figures that brokers and controllers have in common in an exported picture. The styles mirror
// render/stage/rows.css. Colours have the page's names, such as `ink` and `wire`, and `epoch-0 14% paper` is a mix. A
// cell is the box of one record.

import { middle, type Rect } from '../../scene/geometry';
import type { RecordState } from '../../scene/replica';
import { HIGHLIGHT, inset, LINE_HEIGHT, type Pen, type TextLine } from './pen';

export const DOWN_CARD = { stroke: 'wire', strokeWidth: 1.5, dashed: true };
/** The style of a record that is lost or will be truncated. */
export const DOOMED_RECORD = { fill: 'card', stroke: 'error', strokeWidth: 2, dashed: true, colour: 'error' };
const HATCH_SPACING_PX = 14;
/**
 * A flag rises above its cell by a share of the cell's height. Its triangle's width and height are multiples of that
 * rise.
 */
export const FLAG_RISE = 0.2;
export const FLAG_WIDTH = 1.4;
export const FLAG_HEIGHT = 1.1;

type Process = { name: TextLine; isRunning: boolean; isHighlighted: boolean; outline?: string };

/**
 * Draws a process's name after a dot, which is filled while it runs, and `details` below. They are centred vertically.
 */
export function drawProcessLabel(pen: Pen, rect: Rect, process: Process, ...details: TextLine[]): void {
  const { size = pen.em } = process.name;
  const height = LINE_HEIGHT * (size + details.length * pen.small);
  const area = { x: rect.x + pen.padding, y: middle(rect).y - height / 2, width: rect.width - pen.em };
  const dot = process.isRunning ? { text: '●', colour: 'good' } : { text: '○', colour: 'warning', bold: true };
  const draw = (pen: Pen) => {
    pen.text(dot.text, { ...area, height: LINE_HEIGHT * size }, dot);
    pen.lines(area, [{ ...process.name, size, indent: size, colour: 'ink', bold: true }, ...details]);
  };
  const style = { fill: process.isHighlighted ? HIGHLIGHT : undefined, stroke: process.outline };
  pen.box(inset(pen.measure(draw), -pen.gap), 'cell', style);
  draw(pen);
}

/** Draws diagonal stripes, which mark something as offline. */
export function drawHatching(pen: Pen, rect: Rect): void {
  const { x, y, width, height } = inset(rect, pen.gap);
  let path = '';
  // Each stripe runs from the left or bottom edge to the top or right edge.
  for (let along = HATCH_SPACING_PX; along < width + height; along += HATCH_SPACING_PX) {
    const down = Math.min(along, height);
    const across = Math.min(along, width);
    path += `M${x + along - down} ${y + down}L${x + across} ${y + along - across}`;
  }
  pen.path(path, { stroke: 'hatch' });
}

/** Draws the high watermark's flag, a pole and a triangle, at the left edge of a record's cell. */
export function drawFlag(pen: Pen, { x, y, height }: Rect): void {
  const rise = FLAG_RISE * height;
  pen.path(`M${x} ${y - rise}V${y + height + pen.gap}`, { stroke: 'ink', strokeWidth: 3 });
  const triangle = `v${FLAG_HEIGHT * rise}l${FLAG_WIDTH * rise} ${(-FLAG_HEIGHT * rise) / 2}z`;
  pen.path(`M${x} ${y - rise}${triangle}`, { fill: 'ink' });
}

/** The badge style of a record in the colour `epoch`. `state` says whether it is below or above the high watermark. */
export function recordStyle(epoch: string, state: RecordState) {
  if (state === 'below') return { fill: epoch, stroke: epoch, strokeWidth: 2.5, colour: 'on-epoch' };
  if (state !== 'unknown') return { fill: 'card', stroke: epoch, strokeWidth: 2.5, colour: epoch };
  return { fill: `${epoch} 14% paper`, stroke: `${epoch} 40% paper`, strokeWidth: 2, colour: 'quiet' };
}
