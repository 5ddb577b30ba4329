// The symbols of messages and connections, as SVG shapes centred on the origin. The DOM renderer and the SVG export share them.

import type { LinkState } from '../engine/view';
import type { Glyph } from './message';

/** How a shape is filled and stroked. */
export type ShapeStyle = 'solid' | 'stroke' | 'paper' | 'little';

export interface Shape {
  tag: 'path' | 'rect' | 'circle';
  style: ShapeStyle;
  attributes: Record<string, string | number>;
}

const path = (style: ShapeStyle, d: string): Shape => ({ tag: 'path', style, attributes: { d } });
const circle = (style: ShapeStyle, r: number): Shape => ({ tag: 'circle', style, attributes: { r } });

/** A message's symbol; requests and proposals point right. */
export function glyphShapes(glyph: Glyph): Shape[] {
  switch (glyph) {
    case 'request':
      return [path('solid', 'M7 0L-5 -6V6Z')];
    case 'records':
      return [{ tag: 'rect', style: 'little', attributes: { x: -4, y: -4, width: 8, height: 8, rx: 1.5 } }];
    case 'news':
      return [path('stroke', 'M-3 7V-7'), path('solid', 'M-3 -7L6 -3L-3 1Z')];
    case 'done':
      return [circle('paper', 7), path('stroke', 'M-3.5 0L-1 3L4 -3')];
    case 'error':
      return [circle('paper', 7), path('stroke', 'M-3-3L3 3M-3 3L3-3')];
    case 'proposal':
      return [path('paper', 'M-7 0L0 -6L7 0L0 6Z')];
    case 'pulse':
      return [circle('solid', 3)];
    case 'question':
      return [circle('paper', 5)];
    case 'answer':
      return [circle('solid', 5)];
  }
}

export const linkSymbols: Record<LinkState, string> = {
  cut: 'M-5-5L5 5M-5 5L5-5',
  held: 'M-3-5V5M3-5V5',
  slow: 'M-6 0H-2M0 0H2M4 0H5',
};
