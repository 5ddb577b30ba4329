// Draws what stands still in a partition's column: the water and the line, the leader's outline, and the high
// watermark's number. Words appear only for trouble. Constants are in em unless they say otherwise.

import type { PartitionView } from '../../../types/view';
import { boardLabels } from '../../text/labels/board';
import { overviewLabels } from '../../text/labels/overview';
import type { Words } from '../../text/words';
import { bottom, inflate, type Point, type Rect, right } from '../geometry';
import { outlineLook } from '../parts/broker_rows';
import { SYMBOLS } from '../parts/replica_summary';
import { isStalled } from '../parts/summary';
import { polygonPath } from '../route';
import type { Shape } from '../shape';
import { fitsIn, numerals } from '../typesetting';
import type { Column, TapeLayout } from './layout';
import { countedLine } from './motion';
import type { Cell, PlacedTape } from './placed';
import { roleHeight } from './row_words';

const LINE_PX = 2;
const GAP = 0.35;
const STAR = { share: 0.36, maxRadius: 0.42 };
/** Any closer, and the next column's high watermark would read as the word's count. */
const BEFORE_NEXT_NUMBER = 0.7;
const TAG_GAP_PX = 3;

/** Five points, the first straight up. */
function star({ x, y }: Point, radius: number): string {
  const corners = Array.from({ length: 10 }, (_, index) => {
    const reach = index % 2 === 0 ? radius : 0.42 * radius;
    const angle = (index * Math.PI) / 5;
    return { x: x + reach * Math.sin(angle), y: y - reach * Math.cos(angle) };
  });
  return polygonPath(corners);
}

/** The rows that the line crosses: the producer's, and those of the ISR, so that one sees who holds it back. */
function rowsInWater({ cells, layout, staleTarget }: PlacedTape): Rect[] {
  const belowRole = (cell: Cell) => {
    const taken = roleHeight(cell, layout);
    return { ...cell.row, y: cell.row.y + taken, height: cell.row.height - taken };
  };
  return [...(staleTarget ? [] : [layout.producerRow]), ...cells.filter(({ isInIsr }) => isInIsr).map(belowRole)];
}

/** It lies behind the rows, and joins the pieces of the line. */
export function guideShape({ partition, column, layout: { producerRow, foot } }: PlacedTape): Shape {
  const rect = { x: column.line - 0.5, y: bottom(producerRow), width: 1, height: foot.y - bottom(producerRow) };
  return { part: 'guide', key: partition.name, rect, look: 'lineBar' };
}

/** Below the marks: the water, the outlines of who leads or may lead, and the tint of a replica out of sync. */
export function waterShapes(placed: PlacedTape): Shape[] {
  const { partition, column, cells, layout } = placed;
  const { em, tapes } = layout;
  const { name, underMinIsr } = partition;
  const water = rowsInWater(placed).map((row): Shape => {
    const rect = { ...inflate(row, -1), x: column.start - 1, width: column.line - column.start + 1 };
    return { part: 'water', key: `${name} ${row.y}`, rect, look: 'water' };
  });
  const boxIn = (row: Rect): Omit<Shape, 'part'> => ({
    key: name,
    rect: tapes.length === 1 ? row : { ...row, x: column.x, width: column.width - Number(!column.isNarrow) },
    corners: column.isNarrow ? 'chip' : 'cell',
  });
  const outOfSync = cells.filter(({ broker, isInIsr }) => !isInIsr && broker.state !== 'down');
  // Among several columns, an outline marks the leaders.
  const outLook = tapes.length === 1 ? 'outOfSyncRow' : 'outOfSyncTint';
  const tints = outOfSync.map(({ row }): Shape => ({ ...boxIn(row), part: 'out-of-sync', look: outLook }));
  const outlines = cells.flatMap(({ view, row, role, prospect, broker, isInIsr }): Shape[] => {
    // Dashes stand for a fault, so a prospect gets them only in a row that has no line for its words.
    const look = outlineLook(view, underMinIsr) ?? (role.length === 0 && prospect?.isCandidate && 'mayLead');
    // A stale leader's row says what it is, and dashes around it would hide those of its isolation.
    const isTold = look === 'doubtful' && !isInIsr && broker.state !== 'down' && tapes.length === 1;
    if (!look || isTold) return [];
    const outline: Shape = { ...boxIn(row), part: 'outline', look };
    // A former leader may not have heard of the election yet. It keeps its dashed outline, but not the star.
    // A leader's role has a star of its own.
    const hasRole = role.length > 0 && (tapes.length > 1 || layout.header === 'lettered');
    if (column.isNarrow || hasRole || view.broker !== partition.leader) return [outline];
    const zone = { ...row, x: column.x + 1, width: column.start - column.x - 1 };
    const d = star({ x: zone.width / 2, y: zone.height / 2 }, Math.min(STAR.share * zone.width, STAR.maxRadius * em));
    return [
      outline,
      { part: 'star', rect: zone, paths: [{ d, look: view.roleStatus === 'leads' ? 'solid' : 'faint' }] },
    ];
  });
  return [...water, ...tints, ...outlines];
}

export function lineShapes(placed: PlacedTape): Shape[] {
  const { partition, column, layout } = placed;
  const look = isStalled(partition) ? 'faultBar' : 'accentBar';
  const tail = { y: layout.foot.y, height: GAP * layout.em - 1 };
  return [...rowsInWater(placed), tail].map(({ y, height }) => {
    const rect = { x: column.line - LINE_PX / 2, y, width: LINE_PX, height };
    return { part: 'watermark', key: `${partition.name} ${y}`, rect, look };
  });
}

/** A column's name and trouble may run on to where the next column's marks begin. */
export const endOfWords = (column: Column, { tapes, producerRow }: TapeLayout) =>
  tapes[tapes.indexOf(column) + 1]?.start ?? right(producerRow);

export function troubleWordings(words: Words, partition: PartitionView): string[] {
  const stalled = isStalled(partition) ? [overviewLabels(words).stalled] : [];
  return partition.leader === null ? [boardLabels(words).noLeader, ...stalled] : stalled;
}

/** The number below the line, and the trouble after it. The first column also says what the number is. */
export function footShapes({ plan: { frame }, layout, partition, column, tape }: PlacedTape): Shape[] {
  const { words } = frame;
  const { em, small, measure, lineHeight: height, foot, tapes, rackWidth } = layout;
  const troubles = troubleWordings(words, partition);
  const isBold = troubles.length > 0;
  const look = isBold ? 'fault' : 'accent';
  const y = bottom(foot) - height;
  const room = column.width - 2;
  const highWatermark = Math.min(tape.highWatermark, countedLine(tape, frame));
  const text = numerals(highWatermark).find(fitsIn(room, layout, isBold)) ?? '';
  const width = measure(text, small, isBold) + 1;
  const rect = { x: Math.max(column.x, column.line - width / 2), y, width, height };
  const shapes: Shape[] = [{ part: 'water-label', key: partition.name, rect, look, text, fontSize: small }];

  const x = right(rect) + TAG_GAP_PX;
  const margin = column === tapes.at(-1) ? 0 : BEFORE_NEXT_NUMBER * em;
  // The dot keeps "15 stalled" from reading as a count.
  const wordings = isBold ? [...troubles.map((trouble) => `· ${trouble}`), SYMBOLS.trouble] : [];
  const word = wordings.find(fitsIn(endOfWords(column, layout) - margin - x, layout, true));
  if (word !== undefined) {
    const place = { x, y, width: measure(word, small, true), height };
    shapes.push({ part: 'stalled', key: partition.name, rect: place, look, text: word, fontSize: small });
  }
  if (column !== tapes[0]) return shapes;
  // It leaves room for a number of four digits, so that it stays where it is.
  const end = Math.min(rect.x, Math.max(column.x, column.line - measure('0000', small, true) / 2)) - GAP * em;
  const title = overviewLabels(words).watermark.find(fitsIn(end - foot.x + rackWidth, layout));
  if (title === undefined) return shapes;
  const place = { x: end - measure(title, small), y, width: measure(title, small), height };
  return [{ part: 'water-label', key: '', rect: place, look: 'accent', text: title, fontSize: small }, ...shapes];
}
