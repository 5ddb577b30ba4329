// Renders a replica as a tile. Clicking it brings its partition onto the stage.

import { html, type TemplateResult } from 'lit/html.js';
import type { TileScene } from '../../scene/tile';
import { styled } from '../styled';

/** `place` is the inline style that positions the tile. A folded tile is a slim column on the stage, and shows its partition's name. */
export function tile(scene: TileScene, place: string, words: string, { isFolded = false } = {}): TemplateResult {
  const { partition, broker, description } = scene;
  // Users of voice control say the text that they see, so a visible name must be part of the label.
  const label = isFolded ? `${words.replace(/\s+/g, ' ')}: ${description}` : description;
  const entity = { kind: 'replica', partition, broker };
  return html`<span class="st-tile ${isFolded ? 'st-folded' : ''} epoch-${scene.epochColor}" role="gridcell" tabindex="-1" aria-label=${label} data-partition=${partition}
    data-role=${scene.role} ?data-behind=${scene.recordsBehind > 0} ?data-out=${scene.isOutOfIsr} ?data-diverges=${scene.diverges}
    ${styled(`${place};background-size:${scene.role === 'follower' ? 100 * scene.filledShare : 100}% 100%`)} .interaction=${{ entity, opensPartition: partition, tooltip: description }}>${words}</span>`;
}
