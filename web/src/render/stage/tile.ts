// Renders a replica as a tile. Clicking it brings its partition onto the stage.

import { html, type TemplateResult } from 'lit/html.js';
import type { Rect } from '../../scene/geometry';
import type { FoldedScene } from '../../scene/stage/folded';
import type { TileScene } from '../../scene/tile';
import type { FocusTargets } from '../focus_targets';
import { styled } from '../styled';
import { box, interactive } from './parts';

/** `variant` is an extra class name, and `place` the inline style that positions the tile. */
export function tile(
  scene: TileScene,
  variant: string,
  place: string,
  words: string,
  targets: FocusTargets,
): TemplateResult {
  const { partition, broker, description } = scene;
  // Users of voice control say the text that they see, so a visible name must be part of the label.
  const label = variant === '' ? description : `${words.replace(/\s+/g, ' ')}: ${description}`;
  const interaction = {
    entity: { kind: 'replica', partition, broker } as const,
    opensPartition: partition,
    description,
  };
  return html`<span class="st-tile ${variant} epoch-${scene.tone}" role="gridcell" tabindex="-1" aria-label=${label} data-partition=${partition}
    data-role=${scene.role} ?data-behind=${scene.behind > 0} ?data-out=${scene.out} ?data-diverges=${scene.diverges}
    ${styled(`${place};background-size:${scene.role === 'follower' ? 100 * scene.fill : 100}% 100%`)} ${interactive(interaction, targets, `tile|${partition}|${broker}`)}>${words}</span>`;
}

export function foldedTile(
  { tile: scene, rect, name }: FoldedScene,
  card: Rect,
  targets: FocusTargets,
): TemplateResult {
  return tile(
    scene,
    'st-folded',
    box(rect, card),
    `${name}\n${scene.role === 'follower' ? '' : scene.sign}\n${scene.end}`,
    targets,
  );
}
