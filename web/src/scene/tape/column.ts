// Draws what moves in a partition's column: the marks of every row, the tags after them, and the fetch arrows.

import type { BrokerView, PartitionView, Tape, TapeReplica } from '../../engine/view';
import { overviewLabels } from '../../text/labels/overview';
import { stageLabels } from '../../text/labels/stage';
import type { Frame } from '../frame';
import { middle, type Rect, rectAround, right } from '../geometry';
import { faultyLinks, linkState, routeProgress } from '../message';
import { pointAlong, routeVia, svgPath } from '../route';
import type { Path, Shape } from '../shape';
import { isLayerDrawn } from '../stage/subjects';
import { arrowHead, circle, linkSymbol } from '../symbols';
import { offsetAtLine } from './glide';
import type { Column, TapeLayout } from './layout';
import { drawStrip, type TapeAtTime, xOf } from './strip';
import { lostWordings, numerals, tagShape } from './tags';

/** A replica in its broker's row. */
export interface Cell {
  broker: BrokerView;
  replica: TapeReplica;
  row: Rect;
}

export interface PlacedTape {
  tape: Tape;
  partition: PartitionView;
  column: Column;
  cells: Cell[];
}

/** The height of a mark: as a share of its row's, and at most in em and in multiples of its pitch. */
const MARK = { share: 0.5, max: 2.75, maxPitches: 5.5, toldShare: 0.52 };
/** In em, for a usual column and for a narrow one. */
const ARROW = { head: 0.85, dot: 0.26, corner: 0.5, gap: 0.25 };
const NARROW_ARROW = { head: 0.55, dot: 0.18, corner: 0.25, gap: 0.1 };
/** In em: the sign of a connection that is cut, held or slow. */
const FAULT = { radius: 0.55, symbol: 0.85 };
/** During playback, a follower has to be behind for this long before that is said. */
const NOTE_DELAY_MICROS = 1_000_000;

const bandIn = (row: Rect, height: number) => rectAround(middle(row), row.width, Math.round(height));
const isSilent = ({ state }: BrokerView) => state === 'down' || state === 'paused';

/** What follows a replica's marks: its diverged tail, or how far it is behind if its log ends left of the column. */
function tagOf(frame: Frame, placed: PlacedTape, cell: Cell, shown: TapeAtTime, inkEnd: number, layout: TapeLayout) {
  const { words, animates, time } = frame;
  const { tape, partition, column } = placed;
  const { broker, replica, row } = cell;
  const tag = (part: string, look: Shape['look'] & string, wordings: string[]) => {
    const end = column.isNarrow ? column.trunk - 1 : column.end;
    const x = Math.max(column.line, inkEnd) + 2;
    const { y } = middle(row);
    // In a narrow column the count matters more than the marks that it covers.
    const shape =
      tagShape(part, look, wordings.slice(0, -1), { x, y }, end - x, layout) ??
      tagShape(part, look, wordings, { x, y }, end - column.start, layout);
    return shape && { ...shape, rect: { ...shape.rect, x: Math.min(x, end - shape.rect.width) } };
  };
  if (replica.lost > 0 && !frame.hidesForecasts)
    return tag('lost-tail', 'lostCount', lostWordings(words, replica.lost));
  const isDown = broker.state === 'down';
  // A follower truncates with its next fetch, too soon for the tag to be read.
  if (replica.diverged > 0 && !frame.hidesForecasts && (!animates || replica.source === null)) {
    const count = replica.diverged;
    return tag('diverged-tail', 'waitingCount', [overviewLabels(words).toCut({ count }), `≠${count}`, '≠']);
  }
  const records = tape.logEnd - replica.end;
  const caughtUpAt = partition.replicas.find((other) => other.broker === broker.id)?.caughtUpAt ?? null;
  const isLasting = !animates || isDown || caughtUpAt === null || time - caughtUpAt >= NOTE_DELAY_MICROS;
  if (records <= 0 || xOf(shown, replica.end) > column.start + 1 || !isLasting) return undefined;
  const wordings = [stageLabels(words).behindBriefly({ records }), ...numerals(records).map((it) => `−${it}`), '−'];
  return tag('behind', isDown ? 'lagWhileDown' : 'lag', wordings);
}

/** From each follower's log end to its leader's. A dot on it is a response with records. */
function arrowPaths(frame: Frame, { tape, column, cells }: PlacedTape, inkEnds: number[], em: number): Path[] {
  const sizes = column.isNarrow ? NARROW_ARROW : ARROW;
  const wire = column.isNarrow ? 'thinFetchWire' : 'tapeFetchWire';
  const trunk = column.trunk - column.x;
  const endOf = (index: number, minLength: number) => ({
    x: Math.min(Math.max(column.line, inkEnds[index] ?? 0) + sizes.gap * em, column.trunk - minLength) - column.x,
    y: middle(cells[index]?.row as Rect).y,
  });
  const links = faultyLinks(frame);
  // They change in every frame, and each path costs the browser a style and a layout. So there is one for each look.
  const drawn = { faultyWire: '', wire: '', faultDisc: '', faultStroke: '', disc: '' };
  for (const [index, { broker, replica }] of cells.entries()) {
    const sourceIndex = cells.findIndex((other) => other.broker.id === replica.source);
    const source = cells[sourceIndex]?.broker;
    if (source === undefined || source === broker) continue;
    const tip = endOf(sourceIndex, 0.5 * sizes.head * em);
    const tail = endOf(index, 2);
    // All routes begin at the leader, so that their dashes coincide where they share the trunk.
    const route = routeVia(tip, trunk, tail, sizes.corner * em);
    const fault = linkState({ links }, source.node, broker.node, 'fetch');
    const isHindered = fault !== null || isSilent(source) || isSilent(broker) || replica.isHeldBack;
    drawn[isHindered ? 'faultyWire' : 'wire'] += svgPath(route);
    drawn[isHindered ? 'faultStroke' : 'wire'] += arrowHead({ ...tip, angle: 180 }, sizes.head * em);
    const sign = { x: trunk - (sizes.corner + FAULT.radius) * em, y: tail.y };
    if (fault !== null && sign.x - FAULT.radius * em > tail.x) {
      drawn.faultDisc += circle(sign, FAULT.radius * em);
      drawn.faultStroke += linkSymbol(fault, sign, FAULT.symbol * em);
    }
    for (const view of frame.skipsWait ? [] : frame.board.messages) {
      if (view.kind !== 'fetch-answer' || view.from !== source.node || view.to !== broker.node || view.held) continue;
      if (!view.parts.some(({ partition, records }) => partition === tape.partition && records > 0)) continue;
      const progress = routeProgress({ view, boardTime: frame.board.time, route }, frame.time, frame.reducedMotion);
      drawn.disc += circle(pointAlong(route, progress), sizes.dot * em);
    }
  }
  const looks = Object.keys(drawn) as (keyof typeof drawn)[];
  return looks.flatMap((look) => (drawn[look] === '' ? [] : { d: drawn[look], look: look === 'wire' ? wire : look }));
}

export function columnShape(frame: Frame, placed: PlacedTape, layout: TapeLayout): Shape {
  const { tape, partition, column, cells } = placed;
  const { em, told, height } = layout;
  // A healthy backlog comes and goes several times a second. A count would flicker, so its marks run to the edge.
  const isCounted = !frame.animates || partition.stalledSince !== undefined;
  const shown = { tape, column, offset: offsetAtLine(tape, frame), isCounted };
  const end = tape.runs.reduce((offset, { records }) => offset + records, tape.start);
  const toldMarks: Path[] = [];
  const band = bandIn(told, MARK.toldShare * told.height);
  const { box } = drawStrip(toldMarks, shown, { from: tape.start, to: end, band, kind: 'told' }, layout);
  const texts: Shape[] = box ? [{ ...box, key: 'told' }] : [];

  const marks: Path[] = [];
  const inkEnds = cells.map((cell) => {
    const { broker, replica, row } = cell;
    const from = partition.replicas.find((other) => other.broker === broker.id)?.logStartOffset ?? 0;
    const band = bandIn(row, Math.min(MARK.share * row.height, MARK.max * em, MARK.maxPitches * column.pitch));
    const kind = broker.state === 'down' ? 'down' : 'running';
    // A tag takes the place of the box.
    const ofRow = { ...shown, isCounted: isCounted && replica.diverged === 0 };
    const { box, inkEnd } = drawStrip(marks, ofRow, { from, to: replica.end, band, kind }, layout);
    const text = box ?? tagOf(frame, placed, cell, shown, inkEnd, layout);
    if (text) texts.push({ ...text, key: broker.id });
    return text ? Math.max(inkEnd, right(text.rect)) : inkEnd;
  });
  const rect = { x: column.x, y: 0, width: column.width, height };
  const arrows = isLayerDrawn(frame, 'fetches') ? arrowPaths(frame, placed, inkEnds, em) : [];
  const children: Shape[] = [
    { part: 'told-marks', rect, paths: toldMarks },
    { part: 'marks', rect, paths: marks },
    { part: 'arrows', rect, paths: arrows },
    ...texts,
  ];
  return { part: 'layer', key: tape.partition, rect, children, attributes: { 'aria-hidden': 'true' } };
}
