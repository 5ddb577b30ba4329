// The symbols of messages and connections, as SVG paths centred on the origin. The DOM renderer and the SVG export share them.

import type { LinkState } from '../engine/view';

const circle = (r: number) => `M${-r} 0a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0Z`;

// The symbols of messages. Paths are keyed by style: `solid` is filled, `stroke` a line, `paper` outlined, and `little` a small record.
// `request` is a fetch, `news` its response without records, `pulse` a heartbeat, and `proposal` a registration or an ISR change.
export const glyphs = {
  request: { solid: 'M7 0L-5 -6V6Z' },
  records: { little: 'M-4 -4h8v8h-8Z' },
  news: { stroke: 'M-3 7V-7', solid: 'M-3 -7L6 -3L-3 1Z' },
  done: { paper: circle(7), stroke: 'M-3.5 0L-1 3L4 -3' },
  error: { paper: circle(7), stroke: 'M-3-3L3 3M-3 3L3-3' },
  proposal: { paper: 'M-7 0L0 -6L7 0L0 6Z' },
  pulse: { solid: circle(3) },
  question: { paper: circle(5) },
  answer: { solid: circle(5) },
};

export type Glyph = keyof typeof glyphs;

export const ARROW_HEAD = 'M2 0L-10 -6V6Z';

export const linkSymbols: Record<LinkState, string> = {
  cut: 'M-5-5L5 5M-5 5L5-5',
  held: 'M-3-5V5M3-5V5',
  slow: 'M-6 0H-2M0 0H2M4 0H5',
};
