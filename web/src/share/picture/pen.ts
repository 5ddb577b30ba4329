// Collects the SVG shapes of an exported picture. Sizes follow the style sheets in render/stage. Colours are palette names, or
// mixes such as `accent 16% paper`. `em` and `small` are the two font sizes in px.

import { middle, type Point, type Rect } from '../../scene/geometry';
import { round } from '../../scene/route';
import { smallText } from '../../scene/stage/layout';
import { type Attributes, element, type Markup } from './markup';
import { font, type Palette } from './palette';
import { type FontStyle, truncate, widthOf } from './text';

/** The background of what the caption mentions. */
export const HIGHLIGHT = 'accent 16% paper';

export interface Outline {
  fill?: string | undefined;
  stroke?: string | undefined;
  width?: number;
  dashed?: boolean;
  opacity?: number | null;
}

export interface TextStyle extends FontStyle {
  /** The name of a colour. */
  fill?: string;
  size?: number;
  anchor?: 'middle' | 'end' | null;
  /** Text that follows on the same line, and is not bold. */
  rest?: { text: string; fill: string };
  /** In px. Longer text is shortened with an ellipsis. */
  maxWidth?: number;
  /** A background, which hides the lines that pass behind the text. */
  background?: string | undefined;
}

export const inset = ({ x, y, width, height }: Rect, by: number): Rect => ({
  x: x + by,
  y: y + by,
  width: Math.max(0, width - 2 * by),
  height: Math.max(0, height - 2 * by),
});

export const translation = ({ x, y }: Point): string => `translate(${round(x)} ${round(y)})`;

export class Pen {
  readonly shapes: Markup[] = [];
  /** The areas that a message in a still picture must not cover. */
  readonly occupied: Rect[] = [];
  readonly small: number;

  constructor(
    readonly colour: Palette,
    readonly em = 16,
  ) {
    this.small = smallText(em);
  }

  paint({ fill, stroke, width = 1, dashed, opacity = null }: Outline): Attributes {
    return {
      fill: fill === undefined ? 'none' : this.colour(fill),
      'fill-opacity': opacity,
      stroke: stroke === undefined ? null : this.colour(stroke),
      'stroke-width': stroke === undefined ? null : round(width),
      'stroke-dasharray': dashed ? '5 4' : null,
    };
  }

  /** The outline lies inside the rectangle, as a border does. */
  box(rect: Rect, radius: number, style: Outline): void {
    const { x, y, width, height } = inset(rect, style.stroke === undefined ? 0 : (style.width ?? 1) / 2);
    const rx = round(Math.min(radius, height / 2));
    const place = { x: round(x), y: round(y), width: round(width), height: round(height), rx };
    this.shapes.push(element('rect', { ...place, ...this.paint(style) }));
  }

  path(d: string, style: Outline, more: Attributes = {}): void {
    const rounded = d.replace(/-?\d+\.\d+(e-\d+)?/g, (number) => String(round(Number(number))));
    this.shapes.push(element('path', { d: rounded, ...this.paint(style), ...more }));
  }

  circle({ x, y }: Point, radius: number, style: Outline, more: Attributes = {}): void {
    const place = { cx: round(x), cy: round(y), r: round(radius) };
    this.shapes.push(element('circle', { ...place, ...this.paint(style), ...more }));
  }

  /** Puts whatever `draw` adds under an SVG transform. */
  group(transform: string, draw: () => void): void {
    const start = this.shapes.length;
    draw();
    this.shapes.push(element('g', { transform }, ...this.shapes.splice(start)));
  }

  /** Writes one line whose vertical centre is `y`, and returns its box. */
  text(words: string, { x, y }: Point, style: TextStyle = {}): Rect {
    const { size = this.small, fill = 'quiet', maxWidth = Infinity, anchor = null, background } = style;
    const text = truncate(words, maxWidth, size, style);
    const textWidth = widthOf(text, size, style);
    const rest = style.rest && text === words ? truncate(style.rest.text, maxWidth - textWidth, size) : '';
    const width = textWidth + widthOf(rest, size);
    const left = x - (anchor === 'end' ? width : anchor === 'middle' ? width / 2 : 0);
    const box = { x: left, y: y - 0.6 * size, width, height: 1.2 * size };
    if (width === 0) return box;
    if (background !== undefined)
      this.box({ ...box, x: left - 0.3 * size, width: width + 0.6 * size }, 0.4 * size, { fill: background });
    const face = { 'font-weight': style.bold ? 700 : null, 'font-family': style.mono ? font('mono') : null };
    const place = { x: round(x), y: round(y + 0.35 * size), 'font-size': round(size), 'text-anchor': anchor };
    // Some programs drop an ordinary space at the beginning of a span.
    const span =
      rest &&
      element('tspan', { fill: this.colour(style.rest?.fill ?? fill), 'font-weight': 400 }, rest.replace(/^ /, '\xa0'));
    this.shapes.push(element('text', { ...place, ...face, fill: this.colour(fill) }, text, span));
    this.occupied.push(box);
    return box;
  }

  /** Lines of text, centred in a rectangle. */
  stack(rect: Rect, rows: (TextStyle & { text: string; size: number })[], gap: number): void {
    const shown = rows.filter(({ text }) => text !== '');
    let y = middle(rect).y - shown.reduce((sum, { size }) => sum + size + gap, 0) / 2;
    for (const row of shown) {
      this.text(row.text, { x: middle(rect).x, y: y + (row.size + gap) / 2 }, { ...row, anchor: 'middle' });
      y += row.size + gap;
    }
  }

  /** Diagonal stripes, which mark something as offline. */
  hatch(rect: Rect): void {
    const { x, y, width, height } = inset(rect, 3);
    let d = '';
    for (let along = 14; along < width + height; along += 14) {
      const [down, across] = [Math.min(along, height), Math.min(along, width)];
      d += `M${x + along - down} ${y + down}L${x + across} ${y + along - across}`;
    }
    this.path(d, { stroke: 'hatch' });
  }

  /** A process's name, after a dot that shows whether it is running. */
  processName(name: string, at: Point, isRunning: boolean, size: number, maxWidth: number): void {
    const light = isRunning ? { fill: 'good', stroke: 'good' } : { stroke: 'warning' };
    this.circle({ ...at, x: at.x + 0.33 * size }, 0.26 * size, { ...light, width: 0.14 * size });
    this.occupied.push({ x: at.x, y: at.y - size / 2, width: size, height: size });
    const indent = 0.95 * size;
    this.text(name, { ...at, x: at.x + indent }, { fill: 'ink', bold: true, size, maxWidth: maxWidth - indent });
  }

  /** The high watermark's flag, at a cell whose top is `top`. It extends `rise` px above the cell. */
  flag(x: number, top: number, height: number, rise: number): void {
    this.path(`M${x} ${top - rise}v${height + rise + 0.25 * this.em}`, { stroke: 'ink', width: 0.18 * this.em });
    this.path(`M${x} ${top - rise}l${1.4 * rise} ${0.55 * rise}l${-1.4 * rise} ${0.55 * rise}z`, { fill: 'ink' });
  }
}

/** The look of a record or of a batch of metadata, and the colour of its text. */
export function recordStyle(tone: string, state: string, isDoomed = false): Outline & { ink: string } {
  if (isDoomed) return { fill: 'card', stroke: 'error', width: 2, dashed: true, ink: 'error' };
  if (state === 'unknown') return { fill: `${tone} 14% paper`, stroke: `${tone} 40% paper`, width: 2, ink: 'quiet' };
  const isFilled = state === 'below';
  return { fill: isFilled ? tone : 'card', stroke: tone, width: 2.5, ink: isFilled ? 'on-epoch' : tone };
}
