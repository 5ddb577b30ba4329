// A message's symbol as an element of a picture.

import { glyphShapes, type Look } from '../../scene/sign';
import type { MoverScene } from '../../scene/stage/movers';
import { type Attributes, element, type Markup } from './markup';
import type { Palette } from './palette';

/** `turn` is its heading in degrees. */
export function glyphElement({ glyph, cargo, tone }: MoverScene, turn: number, colour: Palette): Markup {
  const ink = colour(glyph === 'error' ? 'error' : 'accent');
  const looks: Record<Look, Attributes> = {
    solid: { fill: ink },
    stroke: { fill: 'none', stroke: ink, 'stroke-width': 1.75, 'stroke-linecap': 'round' },
    paper: { fill: colour('paper'), stroke: ink, 'stroke-width': 1.5 },
    little: { fill: colour('paper'), stroke: colour(`epoch-${tone}`), 'stroke-width': 1.75 },
  };
  const shapes = glyphShapes(glyph, cargo.length).map(({ tag, look, at }) => element(tag, { ...at, ...looks[look] }));
  const turns = glyph === 'request' || glyph === 'proposal';
  return element('g', { transform: turns ? `rotate(${Math.round(turn)})` : null }, ...shapes);
}
