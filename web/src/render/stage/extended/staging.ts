// Where the script for the quorum, groups and transactions begins. The stage fetches it when a board first has one of them.

import { html } from 'lit/html.js';
import { type ExtendedScene, extendedCast, extendedScene } from '../../../scene/stage/extended/scene';
import type { Staging } from '../stage_view';
import { groups, marks, transactionButtons } from './groups';
import groupsStyle from './groups.css?inline';
import { quorum } from './quorum';
import quorumStyle from './quorum.css?inline';

export const style = quorumStyle + groupsStyle;

export const staging: Staging = {
  cast: extendedCast,
  scene: extendedScene,
  more: (scene: ExtendedScene, drawing) =>
    html`${quorum(scene, drawing)}${groups(scene, drawing)}${transactionButtons(scene, drawing)}${marks(scene, drawing)}`,
};
