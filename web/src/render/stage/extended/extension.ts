// The entry point of the script that draws the quorum, groups and transactions. The stage loads it when a board first
// needs it.

import { html } from 'lit/html.js';
import type { Frame } from '../../../scene/frame';
import { type ExtendedScene, extendedContents, extendedScene } from '../../../scene/stage/extended/scene';
import type { StageBuilder } from '../parts';
import { groups, marks, transactionButtons } from './groups';
import groupsStyle from './groups.css?inline';
import { quorum } from './quorum';
import quorumStyle from './quorum.css?inline';

export const style = quorumStyle + groupsStyle;

/**
 * Every layer of the stage exports an `extend` that wraps the stage so far. This one ignores it: `extendedScene` builds
 * all of it.
 */
export const extend = (_plain: StageBuilder, frame: Frame): StageBuilder => ({
  contents: extendedContents(frame),
  scene: (layout) => extendedScene(frame, layout),
  drawLayers: (scene: ExtendedScene, context) =>
    html`${[quorum, groups, transactionButtons, marks].map((layer) => layer(scene, context))}`,
});
