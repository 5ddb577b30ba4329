// A replica as a tile. A click on it brings its partition onto the stage.

import { html, type TemplateResult } from 'lit/html.js';
import type { Rect } from '../../scene/geometry';
import type { FoldedScene } from '../../scene/stage/folded';
import type { TileScene } from '../../scene/tile';
import type { Stops } from '../stops';
import { styled } from '../styled';
import { box, means } from './parts';

/** `place` is its inline style. */
export function tile(scene: TileScene, look: string, place: string, words: string, stops: Stops): TemplateResult {
  const { partition, broker, said } = scene;
  // Who speaks to the page says what they see, so a tile that shows its name is also called by it.
  const label = look === '' ? said : `${words.replace(/\s+/g, ' ')}: ${said}`;
  const meaning = { thing: { kind: 'replica', partition, broker } as const, opens: partition, said };
  return html`<span class="st-tile ${look} epoch-${scene.tone}" role="gridcell" tabindex="-1" aria-label=${label} data-partition=${partition}
    data-role=${scene.role} ?data-behind=${scene.behind > 0} ?data-out=${scene.out} ?data-diverges=${scene.diverges}
    ${styled(`${place};background-size:${scene.role === 'follower' ? 100 * scene.fill : 100}% 100%`)} ${means(meaning, stops, `tile|${partition}|${broker}`)}>${words}</span>`;
}

export function foldedTile({ tile: scene, rect, name }: FoldedScene, card: Rect, stops: Stops): TemplateResult {
  return tile(
    scene,
    'st-folded',
    box(rect, card),
    `${name}\n${scene.role === 'follower' ? '' : scene.sign}\n${scene.end}`,
    stops,
  );
}
