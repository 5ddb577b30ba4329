// Each follower has an empty slot for its next record, and from there an arrow to its leader. The arrow stays while
// the fetch travels, waits and returns, so a still picture shows who fetches from whom.

import { stageLabels } from '../../text/labels/stage';
import { bottom, middle, overlaps, type Point, type Rect, rectAround, right } from '../geometry';
import { describeParked, fetchFault } from '../message';
import { modeOf } from '../mode';
import { arrowPaths, connectionInteraction, connectionName, RADIUS } from '../parts/arrow_paths';
import type { Arrow, Panel, PlacedStage } from '../parts/plan';
import type { Sprite } from '../parts/sprites';
import { isCaptionAbout, isLayerDrawn } from '../parts/subjects';
import { roundedRoute, svgPath } from '../route';
import { FOCUSABLE, type Path, type Shape } from '../shape';
import { fitsIn, wrap } from '../typesetting';
import { cellRect, foldAt, isInSight } from './grid';
import { cornersOf } from './log';

/** As a share of a corridor's width: a message that rises straight stops this far from the leader's log. */
const STOP_SHORT = 0.42;
/** Between an arrow's head and what it points at. */
const HEAD_GAP_PX = 3;
/** Below a cell's lower edge: a line that passes above the notes there, and its tip, which touches the cell. */
const UNDERSIDE_PX = { lane: 2, tip: -1 };

/** The empty place after a log, and after the records that it has just truncated. */
export function slotOf(panel: Panel): Rect {
  const offset = panel.replica.logEndOffset + panel.truncated.length;
  const fold = foldAt(panel.grid, offset);
  return cellRect(panel, fold === undefined || fold.from === offset ? offset : fold.to);
}

/** The requests that this replica's broker holds for a later answer. */
export function parkedAt({ plan, partition, broker }: Panel, kind: 'fetch' | 'produce') {
  const { words, board } = plan.frame;
  return board.parked.flatMap((parked) => {
    const part = parked.parts.find((part) => part.partition === partition.name);
    if (!part || part.abandoned || parked.broker !== broker.id || parked.kind !== kind) return [];
    return {
      entity: { kind: 'parked', key: parked.key } as const,
      tooltip: describeParked(words, parked, part.offset),
    };
  });
}

/** Whether the fetches of a replica's partition are drawn. */
export const hasArrows = ({ plan, grid }: Panel): boolean =>
  grid.trunkX !== null && isLayerDrawn(plan.frame, 'fetches');

/** One arrow for each follower whose leader is on the stage and online. */
export function arrowsOf(panels: readonly Panel[]): Arrow[] {
  return panels.flatMap((follower): Arrow[] => {
    const { plan, grid, broker, described } = follower;
    const fetch = hasArrows(follower) ? described.fetch : undefined;
    const leader = panels.find((panel) => panel.grid === grid && panel.broker.id === fetch?.source);
    if (!fetch || leader === undefined || leader === follower || leader.replica.role === 'offline') return [];
    const fault = fetchFault(plan.frame, broker, leader.broker);
    return [{ ...fetch, follower, leader, fault, ...routesBetween(follower, leader) }];
  });
}

/**
 * The arrow rises straight to the offset that it asks for if nothing is in its way. Otherwise it takes the trunk, so
 * that no follower seems to relay records.
 */
export function routesBetween(follower: Panel, leader: Panel): Pick<Arrow, 'line' | 'route'> {
  const { plan, layout, grid, replica } = follower;
  const { em, corridor } = layout;
  const from = slotOf(follower);
  const to = slotOf(leader);
  const isAdjacent = Math.abs(plan.brokers.indexOf(follower.broker) - plan.brokers.indexOf(leader.broker)) === 1;
  const isInLine = from.x === cellRect(follower, replica.logEndOffset).x && from.x <= to.x + 1;
  // In free play the leader's band goes on below its slot.
  const isClear = grid.hasNotesBeside && !(modeOf(plan.frame).hasOpenEpoch && grid.band);
  if (isClear && isAdjacent && isInLine && isInSight(grid, replica.logEndOffset)) {
    const { x } = middle(from);
    const goesUp = to.y < from.y;
    const hasRecord = from.x < to.x - 1;
    const edge = goesUp ? bottom(to) + (hasRecord ? grid.bandHeight : 0) : to.y;
    const direction = goesUp ? -1 : 1;
    const at = (y: number) => ({ x, y });
    const line = roundedRoute([at(goesUp ? from.y : bottom(from)), at(edge - HEAD_GAP_PX * direction)], 0);
    return { line, route: roundedRoute([middle(from), at(edge - STOP_SHORT * corridor * direction)], 0) };
  }
  const trunkX = grid.trunkX ?? right(to);
  const end = endFromTrunk(follower, leader, isClear);
  const via = (start: Point, corners: Point[]) => {
    const onTrunk = [start, corners[0] ?? start].map(({ y }) => ({ x: trunkX, y }));
    return roundedRoute([start, ...onTrunk, ...corners], RADIUS.corner * em);
  };
  return { line: via({ x: right(from), y: middle(from).y }, end.line), route: via(middle(from), end.route) };
}

/**
 * The corners from the trunk to the offset that a follower asks for, of its line and of its messages. `isClear` says
 * that no text stands above or below the leader's cells.
 */
function endFromTrunk(follower: Panel, leader: Panel, isClear: boolean): { line: Point[]; route: Point[] } {
  const { grid, layout, row } = leader;
  const offset = follower.replica.logEndOffset;
  const slot = slotOf(leader);
  const toSlot = [middle(slot)];
  const isInLog = offset < leader.replica.logEndOffset && (isInSight(grid, offset) || foldAt(grid, offset));
  const cell = isInLog ? cellRect(leader, offset) : slot;
  const { x, y } = middle(cell);
  const fromRight = { line: [{ x: right(cell) + HEAD_GAP_PX, y }], route: toSlot };
  if (!isInLog) return fromRight;

  // Between the rows, if a message fits between their cells.
  const direction = follower.row.y > row.y ? 1 : -1;
  const laneY = direction > 0 ? bottom(row) + layout.rowGap / 2 : row.y - layout.rowGap / 2;
  const edge = direction > 0 ? bottom(cell) + grid.bandHeight : cell.y;
  const stop = STOP_SHORT * layout.corridor;
  const margin = Math.min(grid.cellTop, row.height - grid.cellTop - grid.cellHeight - grid.bandHeight);
  const lane = { x, y: laneY };
  if (isClear && margin + layout.rowGap / 2 >= stop)
    return {
      line: [lane, { x, y: edge + HEAD_GAP_PX * direction }],
      route: [lane, { x, y: edge + stop * direction }],
    };
  // Otherwise only the line goes on: through the empty slot to the last record, or along the underside of the log.
  if (right(cell) + grid.gap >= slot.x - 1) return fromRight;
  const underside = [UNDERSIDE_PX.lane, UNDERSIDE_PX.tip].map((below) => ({ x, y: bottom(cell) + below }));
  return { line: underside, route: toSlot };
}

const interactionOf = ({ follower, leader }: Arrow) =>
  connectionInteraction(follower.plan, follower.broker, leader.broker);

export function fetchPaths(arrow: Arrow): Path[] {
  const { follower, line, phase, fault } = arrow;
  const { em } = follower.layout;
  const usualLook = phase === 'resting' ? 'restingFetchWire' : 'fetchWire';
  const look = isCaptionAbout(follower.plan.frame, 'fetches') ? 'litWire' : usualLook;
  // On the trunk, the symbol stands in the row of the follower that it concerns.
  const at = line.points.length > 2 ? Math.min(0.5, em / (line.lengths.at(-1) ?? em)) : 0.45;
  return [
    { d: svgPath(line), look: 'target', interaction: interactionOf(arrow) },
    ...arrowPaths(line, look, em, fault, at),
  ];
}

/** In free play a follower's slot says what it fetches, except while a message is leaving the slot or bound for it. */
function slotText({ follower, offset }: Arrow, sprites: readonly Sprite[]): Partial<Shape> {
  const { plan, layout } = follower;
  const slot = slotOf(follower);
  const isInUse = ({ route }: Sprite) => route.points.some((point) => overlaps(slot, rectAround(point, 1, 1)));
  if (!modeOf(plan.frame).hasFetchInSlot || sprites.some(isInUse)) return {};
  const labels = stageLabels(plan.frame.words);
  const { width, height } = slot;
  const fits = fitsIn(width - 3, layout);
  const wordings = [wrap(labels.fetch({ offset }).at(-1) ?? '', fits), [labels.asksFor({ offset })]];
  const lines = wordings.find((lines) => lines.every(fits) && lines.length * layout.lineHeight <= height);
  return lines ? { text: lines.join('\n'), fontSize: layout.small, align: 'middle' } : {};
}

/** The followers' slots, and each leader's, whose tooltip lists the fetches that wait there. */
export function slotShapes({ plan, arrows, panels }: PlacedStage, sprites: readonly Sprite[]): Shape[] {
  const { words } = plan.frame;
  const slotStyle = (panel: Panel) => {
    const slot = slotOf(panel);
    // The free space begins at the log's end, so the frame includes the records that were just truncated.
    const { logEndOffset } = panel.replica;
    const x = isInSight(panel.grid, logEndOffset) ? cellRect(panel, logEndOffset).x : slot.x;
    const rect = { ...slot, x, width: slot.width + slot.x - x };
    const look = isCaptionAbout(panel.plan.frame, 'fetches') ? 'litSlot' : 'slot';
    return { rect, look, corners: cornersOf(slot, panel.layout) } as const;
  };
  const ofFollowers = arrows.map((arrow): Shape => {
    const { follower, leader, offset, phase } = arrow;
    const connection = connectionName(words, follower.broker, leader.broker);
    const label = `${stageLabels(words).fetch({ offset })[0]}: ${connection}`;
    const interaction = { ...interactionOf(arrow), tooltip: label };
    const style = slotStyle(follower);
    // Records that were just truncated lie within the frame.
    const text = style.rect.x === slotOf(follower).x ? slotText(arrow, sprites) : {};
    // Somebody who uses their voice says what the slot shows, so its name has to contain that.
    const name = text.text ? `${label}, ${text.text.replaceAll('\n', ' ')}` : label;
    const attributes = { ...FOCUSABLE, 'aria-label': name, 'data-phase': phase };
    return { part: 'fetch', ...style, ...text, attributes, interaction };
  });
  const hasSlot = (panel: Panel) =>
    arrows.some(({ leader }) => leader === panel) || (panel.replica.role === 'leader' && hasArrows(panel));
  const ofLeaders = panels.filter(hasSlot).flatMap((leader): Shape[] => {
    const slot: Shape = { part: 'next', ...slotStyle(leader) };
    // A former leader that is still asked has the slot of its own fetch there.
    const slots = arrows.some(({ follower }) => follower === leader) ? [] : [slot];
    const parked = parkedAt(leader, 'fetch');
    if (parked[0] === undefined) return slots;
    const tooltip = parked.map((request) => request.tooltip).join('\n');
    const attributes = { ...FOCUSABLE, 'aria-label': tooltip };
    return [...slots, { part: 'parked', rect: slotOf(leader), attributes, interaction: { ...parked[0], tooltip } }];
  });
  return [...ofFollowers, ...ofLeaders];
}
