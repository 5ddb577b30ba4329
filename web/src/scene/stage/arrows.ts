// Lays out each follower's fetch arrow. The arrow stays while the fetch travels, waits and is answered, so a still picture shows
// who fetches from whom.

import type { Board, LinkState } from '../../engine/view';
import type { Entity } from '../../model/entity';
import { USUAL_DELAY } from '../../model/free_play';
import { boardText } from '../../text/board';
import { stageText as text } from '../../text/stage';
import { bottom, middle, type Rect, right } from '../geometry';
import { linkState } from '../message';
import { type Route, roundedRoute } from '../route';
import { textWidth } from '../text_width';
import { type BaseScene, cellRect, findPanel } from './base_scene';
import { smallText } from './layout';
import type { PanelScene } from './replica';

/** An arrow from a follower's "fetch 42" label to that offset in the leader's log. */
export interface ArrowScene {
  key: string;
  from: PanelScene;
  to: PanelScene;
  route: Route;
  /** The route for returning records, between the centres of the two cells. */
  recordRoute: Route;
  label: string;
  labelRect: Rect;
  /** In free play, the place for the buttons slow, cut and heal; null if they do not fit. */
  controlsRect: Rect | null;
  /** The fetch is on its way, parked at the leader, or being answered; `resting` is none of these. */
  phase: 'asking' | 'waiting' | 'answered' | 'resting';
  link: LinkState | null;
  entity: Entity;
  description: string;
}

/** What it takes to draw an arrow without its label. */
export type ArrowLine = Pick<ArrowScene, 'route' | 'phase' | 'link' | 'entity'>;

/** One arrow for each follower whose leader is on the stage and online. */
export function arrowsOf({ frame, layout, panels }: BaseScene): ArrowScene[] {
  const { board } = frame;
  return panels.flatMap((from) => {
    const fetch = fetchOf(board, from, panels);
    const to = findPanel(panels, fetch?.node, from.partition.name);
    if (fetch === null || to === undefined || to === from || to.replica.role === 'offline') return [];
    const link = linkState(board, to.broker.node, from.broker.node, 'fetch');
    const label = text.fetch(fetch.offset);
    const route = arrowRoute(from, to, fetch.offset, Math.max(...panels.map(({ cut }) => cut.length)), layout.em);
    const ends = [from.broker.node, to.broker.node];
    const exceedsUsualDelay = board.links.some(
      (one) => ends.includes(one.from) && ends.includes(one.to) && (one.delay ?? 0) > USUAL_DELAY,
    );
    return {
      key: `${from.partition.name}|${from.broker.node}`,
      from,
      to,
      ...route,
      controlsRect:
        frame.live && frame.canAct ? controlsAt(from, route.labelRect, to.row === from.row + 1, layout.em) : null,
      label,
      phase: fetch.phase,
      // Free play adds a small delay to every connection, which is not drawn as a fault.
      link: frame.live && link === 'slow' && !exceedsUsualDelay ? null : link,
      entity: { kind: 'connection', from: from.broker.node, to: to.broker.node },
      description: `${label}: ${boardText.between(boardText.broker(from.broker.id), boardText.broker(to.broker.id))}`,
    };
  });
}

/** Places the connection's buttons on the side of the label opposite the arrow. Null if they would cover other text. */
function controlsAt(
  { panel, grid, role, marks, indent, notes }: PanelScene,
  label: Rect,
  isAbove: boolean,
  em: number,
): Rect | null {
  const size = smallText(em);
  const [width, height] = [
    Math.min(label.width + 1.5 * em, 6.4 * size),
    Math.max(24, Math.min(1.9 * size, grid.cellHeight / 2)),
  ];
  const x = Math.min(label.x, right(panel) - width - 0.7 * em);
  const cellsTop = panel.y + grid.top;
  const y = isAbove
    ? Math.max(panel.y, cellsTop - height - 2)
    : Math.min(cellsTop + grid.cellHeight + 0.5 * em, bottom(panel) - height);
  const isClear = isAbove
    ? y + height <= label.y && (y > panel.y + 1.8 * size || x > panel.x + em + indent + textWidth(role + marks, size))
    : y >= bottom(label) && notes.every(({ ends }) => ends);
  return isClear ? { x, y, width, height } : null;
}

/** A follower's fetch: from whom, at which offset, and its phase. `named` marks the leader according to the controller. */
function fetchOf(
  board: Board,
  { broker, partition, replica }: PanelScene,
  panels: readonly PanelScene[],
): { node: string; offset: number; phase: ArrowScene['phase'] } | null {
  const isOurs = (part: { partition: string }) => part.partition === partition.name;
  const offset = replica.logEndOffset;
  if (replica.role !== 'follower') return null;
  for (const { kind, from, to, parts } of board.messages) {
    const part = parts.find(isOurs);
    if (part === undefined) continue;
    if (kind === 'fetch' && from === broker.node)
      return { node: to, offset: part.fetchOffset ?? offset, phase: 'asking' };
    if (kind === 'fetch-answer' && to === broker.node) return { node: from, offset, phase: 'answered' };
  }
  const parked = board.parked.find(
    ({ kind, from, parts }) => kind === 'fetch' && from === broker.node && parts.some(isOurs),
  );
  const leader = panels.find(
    (panel) =>
      panel.partition === partition && (parked === undefined ? panel.replica.named : panel.broker.id === parked.broker),
  );
  if (leader === undefined) return null;
  const { node } = leader.broker;
  if (parked !== undefined) return { node, offset: parked.parts.find(isOurs)?.offset ?? offset, phase: 'waiting' };
  // An answer without news leaves the partition out (KIP-227).
  const isAnswered = board.messages.some(
    ({ kind, from, to }) => kind === 'fetch-answer' && from === node && to === broker.node,
  );
  return replica.standing === 'follows' ? { node, offset, phase: isAnswered ? 'answered' : 'resting' } : null;
}

/**
 * Between neighbouring rows the arrow is straight. Otherwise it goes around the rows in between, so that no follower seems to
 * pass records on. `cutCells` is the largest number of just-truncated cells in any log; the detour keeps clear of them.
 */
function arrowRoute(
  from: PanelScene,
  to: PanelScene,
  offset: number,
  cutCells: number,
  em: number,
): Pick<ArrowScene, 'route' | 'recordRoute' | 'labelRect'> {
  const { grid } = from;
  const [followerCell, leaderCell] = [cellRect(from, offset), cellRect(to, offset)];
  const height = Math.max(24, Math.min(followerCell.height, 1.9 * em));
  const afterLog = grid.x(from.replica.logEndOffset) + from.cut.length * followerCell.width + 0.35 * em;
  const labelRect = {
    x: Math.min(afterLog, right(from.panel) - grid.labelWidth),
    y: middle(followerCell).y - height / 2,
    width: grid.labelWidth,
    height,
  };
  const goesUp = to.row < from.row;
  const tipY = goesUp ? bottom(leaderCell) + 1 : leaderCell.y - 1;
  const turnY = goesUp
    ? Math.max(bottom(to.panel) + 0.7 * em, tipY + 1.4 * em)
    : Math.min(to.panel.y + 0.3 * em, tipY - 1.4 * em);
  if (Math.abs(to.row - from.row) === 1) {
    const x = leaderCell.x + Math.max(leaderCell.width * 0.45, 1.1 * em);
    const start = { x: Math.max(x, labelRect.x + 0.7 * em), y: goesUp ? labelRect.y : bottom(labelRect) };
    const route = roundedRoute([start, { x: start.x, y: turnY }, { x, y: turnY }, { x, y: tipY }], em);
    return { labelRect, route, recordRoute: roundedRoute([middle(followerCell), middle(leaderCell)], 0) };
  }
  const x = leaderCell.x + Math.max(leaderCell.width * 0.8, 2 * em);
  const detourX = Math.max(
    Math.min(grid.lane + cutCells * followerCell.width, right(from.panel)),
    right(labelRect) + 0.4 * em,
  );
  const detour = [
    { x: detourX, y: middle(followerCell).y },
    { x: detourX, y: turnY },
    { x, y: turnY },
  ];
  return {
    labelRect,
    route: roundedRoute([{ x: right(labelRect), y: middle(followerCell).y }, ...detour, { x, y: tipY }], 1.4 * em),
    recordRoute: roundedRoute([middle(followerCell), ...detour, middle(leaderCell)], 2 * em),
  };
}
