// Renders a replica as a tile: a small box with a label in place of records. A follower's tile is filled as far as it
// has caught up. Clicking it brings its partition onto the stage.

import { html, type TemplateResult } from 'lit/html.js';
import type { TileScene } from '../scene/tile';
import { styled } from './styled';

/** `position` is the inline style that places the tile. */
export function tile(scene: TileScene, position: string, text: string): TemplateResult {
  const { partition, broker, description } = scene;
  const entity = { kind: 'replica', partition, broker };
  return html`<span class="st-tile" role="gridcell" tabindex="-1" aria-label=${description} data-partition=${partition}
    data-role=${scene.role} ?data-behind=${scene.recordsBehind > 0} ?data-out=${scene.isOutOfIsr}
    ?data-diverges=${scene.diverges}
    ${styled(`${position};background-size:${scene.role === 'follower' ? 100 * scene.filledShare : 100}% 100%`)}
    .interaction=${{ entity, opensPartition: partition, tooltip: description }}>${text}</span>`;
}
