// Lays out each follower's fetch arrow. The arrow stays while the fetch travels, waits and is answered, so a still
// picture shows who fetches from whom. A panel is the box of one replica's log, and a cell the box of one record. `em`
// is the font size in px.

import type { LinkState } from '../../engine/view';
import type { Entity } from '../../model/subjects/entity';
import { boardWords } from '../../text/labels/board';
import { stageWords as text } from '../../text/labels/stage';
import { bottom, clamp, middle, overlaps, type Point, type Rect, rectAround, right } from '../geometry';
import { faultyLinks, linkState } from '../message';
import { pointAlong, type Route, roundedRoute, segmentBoxes } from '../route';
import { type BaseScene, cellRect, findPanel } from './base_scene';
import { labelWidth, smallFontSize } from './layout';
import type { PanelScene } from './replica';
import { detailsText } from './role';

export interface ArrowLine {
  route: Route;
  /**
   * `asking`: the request travels. `waiting`: the leader holds it. `answered`: the response travels. `resting`: no
   * fetch.
   */
  phase: 'asking' | 'waiting' | 'answered' | 'resting';
  linkFault: LinkState | null;
  /** Where the symbol of `linkFault` goes. */
  faultSymbol: Point;
  entity: Entity;
}

/** An arrow from a follower's "fetch 42" label to that offset in the leader's log. */
export interface ArrowScene extends ArrowLine {
  key: string;
  follower: PanelScene;
  leader: PanelScene;
  /** The route for returning records, between the centres of the two cells. */
  recordRoute: Route;
  label: string;
  labelRect: Rect;
  /** In free play, the place for the buttons slow, cut and heal; null if they do not fit. */
  controlsRect: Rect | null;
  description: string;
}

const MIN_CLICKABLE_PX = 24;
/** In multiples of the small font size: the largest size of a connection's buttons. */
const MAX_CONTROLS_WIDTH = 6.4;
const MAX_CONTROLS_HEIGHT = 1.9;
/** In multiples of the small font size: the height of the line with the role. */
const ROLE_HEIGHT = 1.8;
/** How far into the leader's cell an arrow points: a share of the cell's width, but at least a minimum in em. */
const TIP_SHARE = 0.45;
const MIN_TIP_EM = 1.1;
const DETOUR_TIP_SHARE = 0.8;
const MIN_DETOUR_TIP_EM = 2;
/** In em: the size of a fault's symbol with a gap around it. */
const SYMBOL_SIZE = 1.6;
/** In em: the space between an arrow and a text beside it. */
const CLEARANCE = 0.3;

/** One arrow for each follower whose leader is on the stage and online. */
export function arrowsOf(scene: BaseScene): ArrowScene[] {
  const { frame, panels } = scene;
  return panels.flatMap((follower) => {
    const fetch = fetchOf(scene, follower);
    const leader = findPanel(panels, fetch?.node, follower.partition.name);
    if (fetch === null || leader === undefined || leader === follower || leader.replica.role === 'offline') return [];
    const from = follower.broker;
    const to = leader.broker;
    const label = text.fetch({ offset: fetch.offset });
    const routes = arrowRoutes(scene, follower, leader, fetch.offset);
    return {
      ...routes,
      key: `${follower.partition.name}|${from.node}`,
      follower,
      leader,
      controlsRect: frame.isFreePlay && frame.canAct ? controlsRect(follower, leader, routes.labelRect) : null,
      label,
      phase: fetch.phase,
      faultSymbol: faultSymbolOf(routes, follower.em),
      linkFault: linkState({ links: faultyLinks(frame) }, to.node, from.node, 'fetch'),
      entity: { kind: 'connection', from: from.node, to: to.node },
      description: `${label}: ${boardWords.connection({ one: boardWords.broker(from), other: boardWords.broker(to) })}`,
    };
  });
}

const faultSymbolBox = (centre: Point, em: number) => rectAround(centre, SYMBOL_SIZE * em, SYMBOL_SIZE * em);

/** A fault's symbol stands just past the fetch label, so that it is in the row of the follower that it concerns. */
function faultSymbolOf({ route, labelRect }: Pick<ArrowScene, 'route' | 'labelRect'>, em: number): Point {
  const pointAt = (ems: number) => pointAlong(route, (ems * em) / (route.lengths.at(-1) ?? 1));
  return overlaps(faultSymbolBox(pointAt(0.9), em), labelRect) ? pointAt(2.2) : pointAt(0.9);
}

/** The boxes that a text must keep clear of: the arrow's line and the symbol of a fault on it. */
export const boxesAroundArrow = ({ route, linkFault, faultSymbol }: ArrowLine, em: number): Rect[] =>
  segmentBoxes(route, CLEARANCE * em).concat(linkFault === null ? [] : faultSymbolBox(faultSymbol, em));

/**
 * Places the connection's buttons on the side of the fetch label opposite the arrow. Null if they would cover other
 * text.
 */
function controlsRect(follower: PanelScene, leader: PanelScene, label: Rect): Rect | null {
  const { rect: panel, grid, role, roleDetails, notes, em } = follower;
  const smallEm = smallFontSize(em);
  const width = Math.min(label.width + 1.5 * em, MAX_CONTROLS_WIDTH * smallEm);
  const height = clamp(grid.cellHeight / 2, MIN_CLICKABLE_PX, MAX_CONTROLS_HEIGHT * smallEm);
  const x = Math.min(label.x, right(panel) - width - 0.7 * em);
  const cell = cellRect(follower, 0);
  const isLeaderInNextRow = leader.row === follower.row + 1;
  if (!isLeaderInNextRow) {
    const y = Math.min(bottom(cell) + 0.5 * em, bottom(panel) - height);
    return y >= bottom(label) && notes.every(({ endsAtX }) => endsAtX) ? { x, y, width, height } : null;
  }
  const y = Math.max(panel.y, cell.y - height - 2);
  const isClearOfRole =
    y > panel.y + ROLE_HEIGHT * smallEm || x > panel.x + em + labelWidth(role + detailsText(roleDetails), em);
  return y + height <= label.y && isClearOfRole ? { x, y, width, height } : null;
}

/** A follower's fetch: from which node, at which offset, and its phase. Null if it does not fetch. */
function fetchOf({ frame: { board }, panels }: BaseScene, { broker, partition, replica }: PanelScene) {
  if (replica.role !== 'follower') return null;
  const fetch = (node: string, phase: ArrowLine['phase'], offset = replica.logEndOffset) => ({ node, phase, offset });
  const isOfPartition = (part: { partition: string }) => part.partition === partition.name;
  for (const { kind, from, to, parts, held } of board.messages) {
    // A former leader's held answer does not keep the follower from fetching from the present one.
    if (held && kind === 'fetch-answer' && replica.standing === 'follows' && from !== `b${partition.leader}`) continue;
    const part = parts.find(isOfPartition);
    if (part && kind === 'fetch' && from === broker.node) return fetch(to, 'asking', part.fetchOffset ?? undefined);
    if (part && kind === 'fetch-answer' && to === broker.node) return fetch(from, 'answered');
  }
  // `parked` has the requests that brokers hold. The newest comes first, because a former leader may still hold an
  // earlier one.
  for (const { kind, from, broker: parkedAt, parts } of board.parked.toSorted((a, b) => b.since - a.since)) {
    const part = parts.find(isOfPartition);
    if (part && kind === 'fetch' && from === broker.node) return fetch(`b${parkedAt}`, 'waiting', part.offset);
  }
  const leader = panels.find((panel) => panel.partition === partition && panel.broker.id === partition.leader)?.broker;
  if (leader === undefined || replica.standing !== 'follows') return null;
  // A response without news omits the partition (KIP-227), so any response from the leader counts as its answer.
  const answers = board.messages.filter(({ kind, to }) => kind === 'fetch-answer' && to === broker.node);
  return fetch(leader.node, answers.some(({ from }) => from === leader.node) ? 'answered' : 'resting');
}

/**
 * An arrow to a neighbouring row goes directly. Others detour around the rows between, so that no follower seems to
 * relay records.
 */
function arrowRoutes({ panels, cards }: BaseScene, follower: PanelScene, leader: PanelScene, offset: number) {
  const { grid, em, rect: panel, replica, truncatedRecords } = follower;
  const followerCell = cellRect(follower, offset);
  const leaderCell = cellRect(leader, offset);
  const { y } = middle(followerCell);
  const height = clamp(grid.cellHeight, MIN_CLICKABLE_PX, 1.9 * em);
  const afterLog = grid.xOf(replica.logEndOffset) + truncatedRecords.length * grid.cellWidth + 0.35 * em;
  const labelX = Math.min(afterLog, right(panel) - grid.fetchLabelWidth);
  const labelRect = { x: labelX, y: y - height / 2, width: grid.fetchLabelWidth, height };
  // The arrow turns between the rows, and leaves a straight piece for its head.
  const goesUp = leader.row < follower.row;
  const headLength = 1.4 * em;
  // A note below the leader's cell would hide the head.
  const noteHeight = leader.notes.some(({ x, endsAtX }) => x === leaderCell.x && !endsAtX) ? smallFontSize(em) : 0;
  const tipY = goesUp ? bottom(leaderCell) + noteHeight + 1 : leaderCell.y - 1;
  const card = cards.get(leader.broker.node) as Rect;
  const turnY = goesUp ? Math.max(bottom(card) + 0.3 * em, tipY + headLength) : card.y - 0.3 * em;
  // An arrow for an offset that is out of view points at the ellipsis.
  const tipX = (inCell: number) => leaderCell.x + (offset < leader.grid.firstOffset ? -0.4 * em : inCell);
  if (Math.abs(leader.row - follower.row) === 1) {
    const x = tipX(Math.max(leaderCell.width * TIP_SHARE, MIN_TIP_EM * em));
    const start = { x: Math.max(x, labelX + 0.7 * em), y: goesUp ? labelRect.y : bottom(labelRect) };
    const route = roundedRoute([start, { x: start.x, y: turnY }, { x, y: turnY }, { x, y: tipY }], em);
    return { labelRect, route, recordRoute: roundedRoute([middle(followerCell), middle(leaderCell)], 0) };
  }
  // The tip is further right than that of a direct arrow, and the detour keeps clear of records that were just
  // truncated.
  const x = tipX(Math.max(leaderCell.width * DETOUR_TIP_SHARE, MIN_DETOUR_TIP_EM * em));
  const truncatedWidth = Math.max(...panels.map((other) => other.truncatedRecords.length)) * grid.cellWidth;
  const detourX = clamp(grid.detourX + truncatedWidth, right(labelRect) + 0.4 * em, right(panel));
  const detour = [...[y, turnY].map((cornerY) => ({ x: detourX, y: cornerY })), { x, y: turnY }];
  return {
    labelRect,
    route: roundedRoute([{ x: right(labelRect), y }, ...detour, { x, y: tipY }], headLength),
    recordRoute: roundedRoute([middle(followerCell), ...detour, middle(leaderCell)], 2 * em),
  };
}
