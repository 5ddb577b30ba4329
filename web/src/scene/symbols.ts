// The symbols of messages, arrows and connections, as SVG path data.

import type { LinkState } from '../../types/view';
import type { PathLook } from '../tokens/looks';
import type { Point } from './geometry';
import { roundPx } from './route';

/** The font size in px for which the symbols are given. */
const DESIGN_SIZE = 16;

export function circle({ x, y }: Point, radius: number): string {
  const r = roundPx(radius);
  return `M${roundPx(x - r)} ${roundPx(y)}a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0Z`;
}

/** Polylines, each a flat list of coordinates around the origin, scaled to a font size, turned and moved to a point. */
function strokes(lines: readonly number[][], { x, y, angle = 0 }: Point & { angle?: number }, em: number): string {
  const cos = (Math.cos((angle * Math.PI) / 180) * em) / DESIGN_SIZE;
  const sin = (Math.sin((angle * Math.PI) / 180) * em) / DESIGN_SIZE;
  const point = (dx: number, index: number, line: readonly number[]) => {
    const dy = line[index + 1] ?? 0;
    const place = `${roundPx(x + dx * cos - dy * sin)} ${roundPx(y + dx * sin + dy * cos)}`;
    return index % 2 === 1 ? '' : `${index === 0 ? 'M' : 'L'}${place}`;
  };
  return lines.flatMap((line) => line.map(point)).join('');
}

const CROSS = [
  [-3.5, -3.5, 3.5, 3.5],
  [-3.5, 3.5, 3.5, -3.5],
];
const LINK_STROKES: Record<LinkState, number[][]> = {
  cut: CROSS,
  held: [
    [-2.5, -4, -2.5, 4],
    [2.5, -4, 2.5, 4],
  ],
  slow: [[0, -5, 0, 0, 4, 2]],
};

export const arrowHead = (tip: Point & { angle: number }, em: number) => strokes([[-6, -5.5, 0, 0, -6, 5.5]], tip, em);
export const linkSymbol = (state: LinkState, centre: Point, em: number) => strokes(LINK_STROKES[state], centre, em);

/** A message without records is a disc, perhaps with a sign on it. `glyphOf` in message.ts chooses which. */
const GLYPHS = {
  request: { radius: 8, look: 'requestDisc', sign: [[-1.5, -3.5, 2, 0, -1.5, 3.5]] },
  done: { radius: 10, look: 'disc', sign: [[-4.5, 0, -1.5, 3.5, 4.5, -3.5]] },
  error: { radius: 10, look: 'errorDisc', sign: CROSS },
  news: { radius: 6, look: 'disc', sign: [] },
  empty: { radius: 5, look: 'hollow', sign: [] },
  routine: { radius: 3, look: 'faint', sign: [] },
} satisfies Record<string, { radius: number; look: PathLook; sign: number[][] }>;

export type Glyph = keyof typeof GLYPHS;

export const glyphRadius = (glyph: Glyph, em: number): number => (GLYPHS[glyph].radius * em) / DESIGN_SIZE;

/** The paths of a glyph around a point. Only a request's sign turns with its heading. */
export function glyphPaths(glyph: Glyph, centre: Point, angle: number, em: number): { d: string; look: PathLook }[] {
  const { look, sign } = GLYPHS[glyph];
  const disc = { d: circle(centre, glyphRadius(glyph, em)), look };
  const d = strokes(sign, { ...centre, angle: glyph === 'request' ? angle : 0 }, em);
  return d === '' ? [disc] : [disc, { d, look: 'onDisc' }];
}
