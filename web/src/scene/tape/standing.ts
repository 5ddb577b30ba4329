// Draws what stands still in a partition's column: its name, the water and the line, the leader's outline, and the high
// watermark's number. Words appear only for trouble. Constants are in em unless they say otherwise.

import type { PartitionView } from '../../engine/view';
import { boardLabels } from '../../text/labels/board';
import { overviewLabels } from '../../text/labels/overview';
import type { Words } from '../../text/words';
import { LINE_HEIGHT } from '../../tokens/looks';
import type { Frame } from '../frame';
import { bottom, inflate, middle, type Rect, right } from '../geometry';
import { isStalled } from '../overview/summary';
import { abbreviationsOf, opening } from '../overview/tiles';
import { FOCUSABLE, MIN_TARGET, type Shape } from '../shape';
import { connectionInteraction } from '../stage/arrows';
import type { StagePlan } from '../stage/plan';
import { outlineLook } from '../stage/rows';
import { linkSymbol, star } from '../symbols';
import { fitsIn, shorten } from '../typesetting';
import type { PlacedTape } from './column';
import type { Column, TapeLayout } from './layout';
import { lostWordings, numerals, tagShape, tagWidth } from './tags';

const LINE_PX = 2;
const GAP = 0.35;
const STAR = { share: 0.36, maxRadius: 0.42 };
/** The width of the pause sign, which keeps "15 stalled" from reading as a count. */
const SIGN_WIDTH = 0.75;
/** A name leaves this much room for the count of lost records, if that still lets it be written out. */
const TAG_ROOM = 2;
const TAG_GAP_PX = 3;

/** The rows that the line crosses: the producer's, and those of the ISR, so that one sees who holds it back. */
function rowsInWater({ partition, cells }: PlacedTape, { told }: TapeLayout): Rect[] {
  return [told, ...cells.flatMap(({ broker, row }) => (partition.isr.includes(broker.id) ? row : []))];
}

/** Below the marks: the water, the line's guide, and the outlines. */
export function waterShapes(placed: PlacedTape, layout: TapeLayout): Shape[] {
  const { partition, column, cells } = placed;
  const { told, foot, em, tapes } = layout;
  const { name, underMinIsr } = partition;
  const guide = { x: column.line - 0.5, y: told.y, width: 1, height: foot.y - told.y };
  const water = rowsInWater(placed, layout).map((row): Shape => {
    const rect = { ...inflate(row, -1), x: column.start - 1, width: column.line - column.start + 1 };
    return { part: 'water', key: `${name} ${row.y}`, rect, look: 'water' };
  });
  const outlines = cells.flatMap(({ broker, row }): Shape[] => {
    const replica = partition.replicas.find((other) => other.broker === broker.id);
    const look = replica && outlineLook(replica, underMinIsr);
    if (!look) return [];
    const rect = tapes.length === 1 ? row : { ...row, x: column.x, width: column.width - Number(!column.isNarrow) };
    const outline: Shape = { part: 'outline', key: name, rect, look, corners: column.isNarrow ? 'chip' : 'cell' };
    if (column.isNarrow) return [outline];
    const zone = { ...row, x: column.x + 1, width: column.start - column.x - 1 };
    const d = star({ x: zone.width / 2, y: zone.height / 2 }, Math.min(STAR.share * zone.width, STAR.maxRadius * em));
    return [
      outline,
      { part: 'star', rect: zone, paths: [{ d, look: replica.standing === 'leads' ? 'solid' : 'faint' }] },
    ];
  });
  return [{ part: 'guide', key: name, rect: guide, look: 'lineBar' }, ...water, ...outlines];
}

export function lineShapes(placed: PlacedTape, layout: TapeLayout): Shape[] {
  const { partition, column } = placed;
  const look = isStalled(partition) ? 'faultBar' : 'accentBar';
  const tail = { y: layout.foot.y, height: GAP * layout.em - 1 };
  return [...rowsInWater(placed, layout), tail].map(({ y, height }) => {
    const rect = { x: column.line - LINE_PX / 2, y, width: LINE_PX, height };
    return { part: 'watermark', key: `${partition.name} ${y}`, rect, look };
  });
}

/** The end of each follower's arrow takes a press, which offers to slow or cut its connection. */
export function arrowTargets(plan: StagePlan, { column, cells }: PlacedTape, layout: TapeLayout): Shape[] {
  // In a narrow column it would take the press that opens the logs.
  if (column.isNarrow) return [];
  const paths = cells.flatMap(({ broker, replica, row }) => {
    const source = cells.find((other) => other.broker.id === replica.source)?.broker;
    const d = `M${Math.round((column.line + column.trunk) / 2)} ${middle(row).y}H${column.trunk}`;
    return source ? ({ d, look: 'target', interaction: connectionInteraction(plan, broker, source) } as const) : [];
  });
  return [{ part: 'lines', rect: { x: 0, y: 0, width: layout.width, height: layout.height }, paths }];
}

/** The full names if all fit, and otherwise numbers, after a short form of the topic if there are several. */
export function columnNames(tapes: readonly PlacedTape[], layout: TapeLayout) {
  const { em, small, measure } = layout;
  const topics = [...new Set(tapes.map(({ partition }) => partition.topic))];
  const abbreviations = abbreviationsOf(topics);
  const short = tapes.map(
    ({ partition: { topic, partition } }) => `${topics.length > 1 ? abbreviations.get(topic) : ''}${partition}`,
  );
  const fitAll = (size: number, spare: number) =>
    tapes.every(
      ({ partition, column }) =>
        measure(partition.name, size, true) + spare * em <= right({ ...layout.told, ...column }) - column.start,
    );
  return { short, fontSize: fitAll(em, 2 * TAG_ROOM) ? em : small, areWhole: fitAll(small, GAP) };
}

/** A column's name and trouble may run on to where the next column's marks begin. */
const endOfWords = (column: Column, { tapes, told }: TapeLayout) =>
  tapes[tapes.indexOf(column) + 1]?.start ?? right(told);

/** `short` is the partition's name if the stage has no room for names in full. */
export function headingShape(
  frame: Frame,
  { partition, column, tape }: PlacedTape,
  short: string | undefined,
  fontSize: number,
  layout: TapeLayout,
): Shape {
  const { em, heading, measure } = layout;
  const { name } = partition;
  const height = Math.max(MIN_TARGET, LINE_HEIGHT * fontSize);
  const y = bottom(heading) - height;
  // The tag must not seem to belong to the next name.
  const end = Math.max(column.x + column.width, endOfWords(column, layout) - GAP * em);
  const lost = tape.lost > 0 && !frame.hidesForecasts ? lostWordings(frame.words, tape.lost) : [];
  // After a bare number, "✕ 2 lost" would read as a product.
  const wordings = short === undefined ? lost : lost.slice(1);
  // The count of lost records matters more than the name in full.
  const reserved = lost[1] === undefined ? 0 : tagWidth(lost[1], layout) + TAG_GAP_PX;
  const text = short ?? shorten(name, fitsIn(end - column.start - reserved - 1, layout, true, fontSize));
  const width = measure(text, fontSize, true) + 1;
  const x = column.start + width + (column.isNarrow ? 0 : TAG_GAP_PX);
  const tag = tagShape('lost', 'lostCount', wordings, { x, y: y + height / 2 }, end - x, layout);
  const trouble = troubleWordings(frame.words, partition)[0];
  const label = [...new Set([text, name]), trouble].filter(Boolean).join(', ');
  const title: Shape = {
    part: 'partition',
    rect: { x: column.start, y, width: tag ? width : Math.max(width, MIN_TARGET), height },
    look: trouble ? 'fault' : 'strong',
    text,
    fontSize,
    attributes: { ...FOCUSABLE, 'aria-label': label, title: name },
    interaction: { ...opening(name), entity: { kind: 'partition', name } },
  };
  const rect = { ...heading, x: column.x, width: column.width };
  const children = tag ? [title, { ...tag, attributes: { 'data-lost': tape.lost } }] : [title];
  return { part: 'heading', key: name, rect, children, attributes: { role: 'columnheader' } };
}

function troubleWordings(words: Words, partition: PartitionView): string[] {
  const stalled = isStalled(partition) ? [overviewLabels(words).stalled] : [];
  return partition.leader === null ? [boardLabels(words).noLeader, ...stalled] : stalled;
}

/** The number below the line, and the trouble after it. The first column also says what the number is. */
export function footShapes({ words }: Frame, { partition, column, tape }: PlacedTape, layout: TapeLayout): Shape[] {
  const { em, small, measure, foot, tapes, rackWidth } = layout;
  const troubles = troubleWordings(words, partition);
  const isBold = troubles.length > 0;
  const look = isBold ? 'fault' : 'accent';
  const height = LINE_HEIGHT * small;
  const y = bottom(foot) - height;
  const room = column.width - (isStalled(partition) ? SIGN_WIDTH * em : 2);
  const text = numerals(tape.highWatermark).find(fitsIn(room, layout, isBold)) ?? '';
  const width = measure(text, small, isBold) + 1;
  const rect = { x: Math.max(column.x, column.line - width / 2), y, width, height };
  const shapes: Shape[] = [{ part: 'water-label', key: partition.name, rect, look, text, fontSize: small }];

  const sign = isStalled(partition) ? SIGN_WIDTH * em : 0;
  if (sign > 0) {
    const paths = [{ d: linkSymbol('held', { x: 0, y: 0 }, em), look: 'faultStroke' } as const];
    const place = { x: right(rect) + sign / 2, y: middle(rect).y, width: 1, height: 1 };
    shapes.push({ part: 'stalled', key: partition.name, rect: place, paths });
  }
  const x = right(rect) + (sign > 0 ? sign + TAG_GAP_PX : GAP * em);
  const word = troubles.find(fitsIn(endOfWords(column, layout) - x, layout, true));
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
