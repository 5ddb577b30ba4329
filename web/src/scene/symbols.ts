// The symbols of messages and connections, as SVG paths centred on the origin. The DOM renderer and the SVG export
// share them.

import type { LinkState } from '../engine/view';

const circle = (r: number) => `M${-r} 0a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0Z`;

// A glyph is the symbol of a message; `glyphOf` in message.ts chooses it. Its paths are keyed by style: `solid` is
// filled, `stroke` a line, `outline` a line around the background colour, and `miniature` the outline of a small
// record.
export const glyphs = {
  request: { solid: 'M8 0L-6 -6L-3 0L-6 6Z' },
  records: { miniature: 'M-4 -4h8v8h-8Z' },
  flag: { stroke: 'M-3 7V-7', solid: 'M-3 -7L6 -3L-3 1Z' },
  done: { outline: circle(7), stroke: 'M-3.5 0L-1 3L4 -3' },
  error: { outline: circle(7), stroke: 'M-3-3L3 3M-3 3L3-3' },
  diamond: { outline: 'M-7 0L0 -6L7 0L0 6Z' },
  smallDot: { solid: circle(3) },
  hollowDot: { outline: circle(5) },
  solidDot: { solid: circle(5) },
};

export type Glyph = keyof typeof glyphs;

export const ARROW_HEAD = 'M2 0L-10 -6V6Z';

export const linkSymbols: Record<LinkState, string> = {
  cut: 'M-5-5L5 5M-5 5L5-5',
  held: 'M-3-5V5M3-5V5',
  slow: 'M-6 0H-2M0 0H2M4 0H5',
};
