// A pen collects the SVG shapes of an exported picture. Lengths are in px. A colour is the name of one of the page's
// colours, such as `ink` for text, `quiet` for secondary text and `paper` for the background, or a mix such as
// `accent 16% paper`.

import { bottom, middle, type Point, type Rect, right, sum } from '../../scene/geometry';
import { smallFontSize } from '../../scene/stage/layout';
import { type Attributes, element, type Markup } from './markup';
import { fontFamily, hexColour, type Theme } from './palette';
import { type FontStyle, measureText, truncate } from './text';

/** The background of what the caption mentions. */
export const HIGHLIGHT = 'accent 16% paper';
/**
 * As multiples of the font size: the line spacing, the letters' height, and the distance from their middle to the
 * baseline.
 */
export const LINE_HEIGHT = 1.3;
export const TEXT_HEIGHT = 1.2;
export const BASELINE = 0.35;
/** The share of a badge's height that its text may fill. */
const BADGE_TEXT_SHARE = 0.8;
const ANCHOR_SHARE = { start: 0, middle: 0.5, end: 1 };
const CORNER_RADIUS_EM = { square: 0, chip: 0.3, cell: 0.5, panel: 0.7, card: 1 };

export interface ShapeStyle {
  fill?: string | undefined;
  stroke?: string | undefined;
  strokeWidth?: number;
  dashed?: boolean;
  opacity?: number;
}

export interface TextStyle extends FontStyle {
  colour?: string;
  size?: number;
  anchor?: 'start' | 'middle' | 'end';
  /** Text that follows on the same line, and is not bold. */
  suffix?: { text: string; colour: string };
  /** The space before the text. */
  indent?: number;
  /** A colour that hides the lines which pass behind the text. */
  background?: string | undefined;
}

export type TextLine = TextStyle & { text: string };
type Corners = keyof typeof CORNER_RADIUS_EM;

export function inset({ x, y, width, height }: Rect, dx: number, dy = dx): Rect {
  return { x: x + dx, y: y + dy, width: Math.max(0, width - 2 * dx), height: Math.max(0, height - 2 * dy) };
}

export const translation = ({ x, y }: Point): string => `translate(${x} ${y})`;
export const rotation = (degrees: number, { x, y }: Point) => `rotate(${degrees} ${x} ${y})`;

export class Pen {
  readonly shapes: Markup[] = [];
  /** The areas that a message in a still picture must not cover. */
  readonly occupied: Rect[] = [];
  /** The font size of most text. Names are in the larger size `em`. */
  readonly small: number;
  /** `gap` is the space between neighbouring things, and `padding` that between a card's edge and its content. */
  readonly gap: number;
  readonly padding: number;

  constructor(
    readonly theme: Theme,
    readonly em = 16,
  ) {
    this.small = smallFontSize(em);
    this.gap = 0.3 * this.small;
    this.padding = 0.8 * this.small;
  }

  shape(name: string, geometry: Attributes, { fill, stroke, strokeWidth = 1, dashed, opacity }: ShapeStyle): void {
    const outline = stroke && { stroke: hexColour(stroke, this.theme), 'stroke-width': strokeWidth };
    const paint = { fill: fill ? hexColour(fill, this.theme) : 'none', 'fill-opacity': opacity ?? null, ...outline };
    this.shapes.push(element(name, { 'stroke-dasharray': dashed ? '5 4' : null, ...geometry, ...paint }));
  }

  /** The outline lies inside the rectangle, as a CSS border does. A box without fill and outline is left out. */
  box(rect: Rect, corners: Corners, style: ShapeStyle): void {
    if (!style.fill && !style.stroke) return;
    const { x, y, width, height } = inset(rect, style.stroke ? (style.strokeWidth ?? 1) / 2 : 0);
    const rx = Math.min(CORNER_RADIUS_EM[corners] * this.em, height / 2);
    this.shape('rect', { x, y, width, height, rx }, style);
  }

  path(d: string, style: ShapeStyle, attributes: Attributes = {}): void {
    this.shape('path', { d, ...attributes }, style);
  }

  /** Puts whatever `draw` adds under an SVG transform, and returns its result. */
  group<T>(transform: string, draw: () => T): T {
    const start = this.shapes.length;
    const result = draw();
    this.shapes.push(element('g', { transform }, ...this.shapes.splice(start)));
    return result;
  }

  /** The box around the text and badges that `draw` would add. Nothing is drawn. */
  measure(draw: (pen: Pen) => void): Rect {
    const measuringPen = new Pen(this.theme, this.em);
    draw(measuringPen);
    const rects = measuringPen.occupied;
    const x = Math.min(...rects.map(({ x }) => x));
    const y = Math.min(...rects.map(({ y }) => y));
    return { x, y, width: Math.max(...rects.map(right)) - x, height: Math.max(...rects.map(bottom)) - y };
  }

  /**
   * Writes one line, centred vertically in a rectangle or on a point, and returns its width. It is shortened to fit a
   * rectangle.
   */
  text(fullText: string, area: Point & Partial<Rect>, style: TextStyle = {}): number {
    const { size = this.small, colour = 'quiet', anchor = 'start', indent = 0, background, suffix } = style;
    const x = area.x + indent + ANCHOR_SHARE[anchor] * (area.width ?? 0);
    const y = area.y + (area.height ?? 0) / 2;
    const maxWidth = (area.width ?? Infinity) - indent;
    const text = truncate(fullText, maxWidth, size, style);
    const textWidth = measureText(text, size, style);
    const suffixText = suffix && text === fullText ? truncate(suffix.text.trimEnd(), maxWidth - textWidth, size) : '';
    const width = textWidth + measureText(suffixText, size);
    const height = TEXT_HEIGHT * size;
    if (width === 0) return 0;
    const box = { x: x - ANCHOR_SHARE[anchor] * width, y: y - height / 2, width, height };
    if (background) this.box(inset(box, -this.gap, 0), 'chip', { fill: background });
    const place = { x, y: y + BASELINE * size, 'text-anchor': anchor === 'start' ? null : anchor, 'font-size': size };
    const font = { 'font-weight': style.bold ? 700 : null, 'font-family': style.mono ? fontFamily('mono') : null };
    const suffixStyle = { fill: hexColour(suffix?.colour ?? colour, this.theme), 'font-weight': 400 };
    // Some programs drop an ordinary space at the beginning of a span.
    const span = suffixText && element('tspan', suffixStyle, suffixText.replace(/^ /, '\xa0'));
    this.shapes.push(element('text', { ...place, ...font, fill: hexColour(colour, this.theme) }, text, span));
    this.occupied.push(box);
    return width;
  }

  /** Writes lines one below the other from the top of `area`, and returns their bottom edge. */
  lines(area: Point & Partial<Rect>, lines: readonly TextLine[], lineHeight = LINE_HEIGHT): number {
    let y = area.y;
    for (const line of lines) {
      const height = lineHeight * (line.size ?? this.small);
      this.text(line.text, { ...area, y, height }, line);
      y += height;
    }
    return y;
  }

  /**
   * Draws a badge: a box with lines of text in its middle. `style` applies to both. The lines move closer together if
   * they must.
   */
  badge(rect: Rect, corners: Corners, style: ShapeStyle & TextStyle, ...lines: TextLine[]): void {
    const centred = lines.filter(({ text }) => text).map((line): TextLine => ({ ...style, ...line, anchor: 'middle' }));
    const totalFontSize = sum(centred.map(({ size = this.small }) => size));
    const lineHeight = Math.max(1, Math.min(LINE_HEIGHT, (BADGE_TEXT_SHARE * rect.height) / totalFontSize));
    this.box(rect, corners, style);
    this.lines({ x: middle(rect).x, y: middle(rect).y - (lineHeight * totalFontSize) / 2 }, centred, lineHeight);
    this.occupied.push(rect);
  }
}
