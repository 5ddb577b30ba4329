// Draws what stands above each tape: the partition's name, its count of lost records, and its ISR. Constants are in em
// unless they say otherwise.

import { stageLabels } from '../../text/labels/stage';
import { LINE_HEIGHT } from '../../tokens/looks';
import type { Frame } from '../frame';
import { middle } from '../geometry';
import { isrShape } from '../parts/heading_controls';
import { abbreviationsOf, opening } from '../parts/replica_summary';
import { isLayerDrawn } from '../parts/subjects';
import { FOCUSABLE, MIN_TARGET, type Shape } from '../shape';
import { fitsIn, shorten } from '../typesetting';
import type { Column, TapeLayout } from './layout';
import type { PlacedTape } from './placed';
import { endOfWords, troubleWordings } from './static_parts';
import { lostWordings, tagShape, tagWidth } from './tags';

const GAP = 0.35;
/** A name leaves this much room for the count of lost records, if that still lets it be written out. */
const TAG_ROOM = 2;
/** A narrower column shows its ISR only while that is incomplete, or about to be. */
const ROOMY_WIDTH = 12;
const TAG_GAP_PX = 3;

/** The full names if all fit, and otherwise numbers, after a short form of the topic if there are several. */
function columnNames(tapes: readonly PlacedTape[], layout: TapeLayout) {
  const { em, small, measure } = layout;
  const topics = [...new Set(tapes.map(({ partition }) => partition.topic))];
  const abbreviations = abbreviationsOf(topics);
  const short = tapes.map(
    ({ partition: { topic, partition } }) => `${topics.length > 1 ? abbreviations.get(topic) : ''}${partition}`,
  );
  const fitAll = (size: number, spare: number) =>
    tapes.every(
      ({ partition, column }) =>
        measure(partition.name, size, true) + spare * em <= nameEnd(column, layout) - column.start,
    );
  return { short, fontSize: fitAll(em, 2 * TAG_ROOM) ? em : small, areWhole: fitAll(small, GAP) };
}

/** The name and its count end before the ISR if that is on their line, and must not seem to belong to the next name. */
const nameEnd = (column: Column, layout: TapeLayout) =>
  column.isr.x > column.start
    ? column.isr.x - TAG_GAP_PX
    : Math.max(column.x + column.width, endOfWords(column, layout) - GAP * layout.em);

/** As above a lettered log. A column that is too narrow for the chips counts the members of an incomplete ISR. */
function isrShapes(frame: Frame, { partition, isr, column, cells }: PlacedTape, layout: TapeLayout): Shape[] {
  if (isr === undefined || !isLayerDrawn(frame, 'isr')) return [];
  const shape = isrShape(partition, column.isr, frame, layout, stageLabels(frame.words).inSync, isr);
  const isCalm = !partition.underReplicated && cells.every(({ replica }) => replica.isrExit === undefined);
  if (isCalm && column.width < ROOMY_WIDTH * layout.em) return [{ ...shape, children: [] }];
  if (shape.children?.length || !partition.underReplicated) return [shape];
  const count = `${partition.isr.length}/${partition.assigned.length}`;
  const at = { x: column.isr.x, y: middle(column.isr).y };
  const tag = tagShape('isr-count', isr.isFault ? 'anomalous' : 'outOfSync', [count], at, column.isr.width, layout);
  return [{ ...shape, children: tag ? [tag] : [] }];
}

/** `short` is the partition's name if the stage has no room for names in full. */
function headingShape(
  frame: Frame,
  placed: PlacedTape,
  short: string | undefined,
  fontSize: number,
  layout: TapeLayout,
): Shape {
  const { partition, column, tape } = placed;
  const { heading, measure } = layout;
  const { name } = partition;
  const height = Math.max(MIN_TARGET, LINE_HEIGHT * fontSize);
  const y = column.isr.x > column.start ? column.isr.y - 2 : column.isr.y - height + 2;
  const end = nameEnd(column, layout);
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
  return {
    part: 'heading',
    key: name,
    rect,
    children: [...children, ...isrShapes(frame, placed, layout)],
    attributes: { role: 'columnheader' },
  };
}

export function headingShapes(frame: Frame, tapes: readonly PlacedTape[], layout: TapeLayout) {
  const { areWhole, short, fontSize } = columnNames(tapes, layout);
  const headings = tapes.map((placed, index) =>
    headingShape(frame, placed, areWhole ? undefined : short[index], fontSize, layout),
  );
  return { headings, hasWholeNames: areWhole };
}
