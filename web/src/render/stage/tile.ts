// Renders a replica as a tile: a small box with a label in place of records. A follower's tile is filled as far as it
// has caught up. Clicking it brings its partition onto the stage.

import { html, type TemplateResult } from 'lit/html.js';
import type { TileScene } from '../../scene/tile';
import { styled } from '../styled';

/**
 * `position` is the inline style that places the tile. A folded tile is in a slim column of the stage, and names its
 * partition.
 */
export function tile(scene: TileScene, position: string, text: string, { isFolded = false } = {}): TemplateResult {
  const { partition, broker, description } = scene;
  // Users of voice control say the text that they see, so a visible name must be part of the label.
  const ariaLabel = isFolded ? `${text.replace(/\s+/g, ' ')}: ${description}` : description;
  const entity = { kind: 'replica', partition, broker };
  return html`<span class="st-tile ${isFolded ? 'st-folded' : ''} epoch-${scene.epochColor}" role="gridcell"
    tabindex="-1" aria-label=${ariaLabel} data-partition=${partition}
    data-role=${scene.role} ?data-behind=${scene.recordsBehind > 0} ?data-out=${scene.isOutOfIsr}
    ?data-diverges=${scene.diverges}
    ${styled(`${position};background-size:${scene.role === 'follower' ? 100 * scene.filledShare : 100}% 100%`)}
    .interaction=${{ entity, opensPartition: partition, tooltip: description }}>${text}</span>`;
}
