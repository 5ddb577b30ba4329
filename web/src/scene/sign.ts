// The symbols of messages and connections as shapes around an origin, shared by the DOM renderer and the SVG export.

import type { LinkState } from '../engine/view';
import { drawnRecords, type Glyph } from './message';

/** How a shape is filled and stroked. */
export type Look = 'solid' | 'stroke' | 'paper' | 'little';

export interface Shape {
  tag: 'path' | 'rect' | 'circle';
  look: Look;
  at: Record<string, string | number>;
}

const path = (look: Look, d: string): Shape => ({ tag: 'path', look, at: { d } });
const circle = (look: Look, r: number): Shape => ({ tag: 'circle', look, at: { r } });

const little = { size: 8, step: 10 };

const recordsWidth = (records: number): number => Math.max(1, Math.min(records, drawnRecords)) * little.step - 2;

/** A message's symbol; requests and proposals point right. */
export function glyphShapes(glyph: Glyph, records: number): Shape[] {
  switch (glyph) {
    case 'request':
      return [path('solid', 'M7 0L-5 -6V6Z')];
    case 'records': {
      const { size, step } = little;
      const left = -recordsWidth(records) / 2;
      return Array.from({ length: Math.max(1, Math.min(records, drawnRecords)) }, (_, index) => ({
        tag: 'rect',
        look: 'little',
        at: { x: left + index * step, y: -size / 2, width: size, height: size, rx: 1.5 },
      }));
    }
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

export const linkSigns: Record<LinkState, string> = {
  cut: 'M-5-5L5 5M-5 5L5-5',
  held: 'M-3-5V5M3-5V5',
  slow: 'M-6 0H-2M0 0H2M4 0H5',
};
