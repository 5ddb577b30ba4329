// The entry point of the script that draws the quorum, groups and transactions. The stage loads it when a board first has one of
// them.

import { html } from 'lit/html.js';
import { type ExtendedScene, extendedContents, extendedScene } from '../../../scene/stage/extended/scene';
import type { StageVariant } from '../parts';
import { groups, marks, transactionButtons } from './groups';
import groupsStyle from './groups.css?inline';
import { quorum } from './quorum';
import quorumStyle from './quorum.css?inline';

export const style = quorumStyle + groupsStyle;

export const extend = (): StageVariant => ({
  contents: extendedContents,
  scene: extendedScene,
  extras: (scene: ExtendedScene, context) =>
    html`${quorum(scene, context)}${groups(scene, context)}${transactionButtons(scene, context)}${marks(scene, context)}`,
});
