// Draws the strip above the rows: each partition's name and ISR.

import type { PartitionView } from '../../../types/view';
import { captionStop } from '../../engine/timeline';
import { stageLabels } from '../../text/labels/stage';
import { roundedMicros } from '../../text/quantity';
import type { Words } from '../../text/words';
import { clamp, right } from '../geometry';
import { describedPartition } from '../parts/described';
import { hasFreeCorner, INDENT, MORE_WIDTH, soleHeading, TAKE_OVER_WIDTH } from '../parts/heading_controls';
import { isrShape } from '../parts/isr';
import { hasPartitionNames } from '../parts/log_rows';
import { flow, notesOf } from '../parts/notes';
import type { Column, StageLayout, StagePlan } from '../parts/plan';
import { allPartitions } from '../parts/selection';
import { frameAt } from '../parts/sign_scope';
import { HEADING_LINE } from '../parts/sizes';
import { isCaptionAbout, isLayerDrawn } from '../parts/subjects';
import { profileOf } from '../profile';
import { allShapes, FOCUSABLE, MIN_TARGET, type Shape, textShape } from '../shape';
import { type Fits, fitsIn, shortenBefore, widestOf, wrap } from '../typesetting';
import { COLUMN_PADDING } from './grid';

/** Shorter times between two captions are not mentioned. */
const MIN_ELAPSED_MICROS = 400_000;
/** A name that is wider than `maxLarge` is set in small type. */
const NAME = { minWidth: 6, maxWidth: 16, maxLarge: 12, gap: 0.7 };
/** In em: the room for an ISR in full, and for three tokens with a badge. */
const ISR_WIDTH = { usual: 21, fault: 12 };
/** In lines: a taller heading has one for the ISR alone. */
const TWO_LINE_HEADING = 2.5;

/** A partition's name if it fits. Otherwise, beside another column of its topic, its number is enough. */
function nameLines(
  words: Words,
  { name, topic, partition: number }: PartitionView,
  fits: Fits,
  maxLines: number,
  hasSibling: boolean,
) {
  const wordings = hasSibling ? [name, stageLabels(words).partition({ number })] : [name];
  const candidates = [...wordings.map((wording) => [wording]), ...wordings.map((wording) => wrap(wording, fits))];
  const fitting = candidates.find((lines) => lines.length <= maxLines && lines.every(fits));
  return fitting ?? [hasSibling ? `…-${number}` : shortenBefore(topic, `-${number}`, fits)];
}

/** A heading for each column. If one of them has to shorten the name of the ISR, all do. */
export function headingShapes(plan: StagePlan, layout: StageLayout): Shape[] {
  const headingsWith = (isBrief: boolean) =>
    layout.columns.map((column) => headingShape(column, plan, layout, isBrief));
  const headings = headingsWith(false);
  const used = new Set(allShapes(headings).flatMap(({ part, text }) => (part === 'isr-title' ? text : [])));
  return used.size > 1 ? headingsWith(true) : headings;
}

const hasOwnIsrLine = ({ heading, em }: StageLayout) => heading.height > TWO_LINE_HEADING * HEADING_LINE * em;

/** Where a column's heading ends. Buttons may stand after it. */
function endOf(column: Column, plan: StagePlan, layout: StageLayout): number {
  const { frame, hasButtons } = plan;
  const { em, columns, isInline } = layout;
  const hasMore = column === columns.at(-1) && allPartitions(frame).length > columns.length;
  const hasTakeOver = isInline && frame.canAct && !hasButtons && !hasFreeCorner(plan, layout);
  const takeOver = hasTakeOver ? (TAKE_OVER_WIDTH + NAME.gap) * em : 0;
  return column.x + column.width - (hasMore ? MORE_WIDTH * em : 0) - takeOver - (isInline ? 0 : 3);
}

/** The text of a partition's name, with its place. */
function nameOf(column: Column, plan: StagePlan, layout: StageLayout) {
  const { frame } = plan;
  const { partition, x } = column;
  const { em, small, measure, heading, columns, isInline } = layout;
  const height = HEADING_LINE * em;
  const end = endOf(column, plan, layout);
  const nameX = isInline ? heading.x + INDENT * em : x + COLUMN_PADDING * em;
  // On the name's line, "no leader" or "too few" matters more than the name in full.
  const isFault = !hasOwnIsrLine(layout) && describedPartition(frame, partition.name)?.isr.isFault;
  const stackedEnd = isFault ? clamp(nameX + NAME.minWidth * em, end - ISR_WIDTH.fault * em, end) : end;
  // The link to the topic's settings has the corner's first line.
  const isBelowLink = isInline && plan.hasButtons && frame.board.freePlay !== undefined;
  const inlineEnd = isBelowLink ? x : Math.max(x, end - ISR_WIDTH.usual * em);
  const maxWidth = isInline ? inlineEnd - nameX : Math.min(stackedEnd - nameX, NAME.maxWidth * em);
  const fontSize = measure(partition.name, em, true) < Math.min(maxWidth, NAME.maxLarge * em) ? em : small;
  // A long name may take the line of an ISR that is healthy and not the subject.
  const maxLines = hasOwnIsrLine(layout) && !partition.underReplicated && !isCaptionAbout(frame, 'isr') ? 2 : 1;
  const hasSibling = columns.some((other) => other !== column && other.partition.topic === partition.topic);
  const lines = nameLines(frame.words, partition, fitsIn(maxWidth, layout, true, fontSize), maxLines, hasSibling);
  const width = widestOf(lines, layout, fontSize) + 1;
  const top = isBelowLink ? Math.max(MIN_TARGET, height) : 0;
  const rect = { x: nameX, y: heading.y + top, width, height: isBelowLink ? 2 * height - top : lines.length * height };
  return { text: lines.join('\n'), rect, fontSize };
}

/**
 * The line for a column's ISR, after the name that ends at `nameEnd`. Above a single log the ISR keeps away from the
 * offsets: it is at the right, or in a figure left of them.
 */
function isrLineOf(column: Column, nameEnd: number | null, isSole: boolean, plan: StagePlan, layout: StageLayout) {
  const { em, heading, isInline } = layout;
  const left = column.x + COLUMN_PADDING * em;
  const afterName = nameEnd === null ? left : nameEnd + NAME.gap * em;
  const between = (x: number, end: number, y = heading.y) => ({ x, y, width: end - x });
  if (isSole) return between(afterName, right(heading));
  if (hasOwnIsrLine(layout)) return between(left, column.x + column.width, heading.y + HEADING_LINE * em);
  if (isInline && nameEnd === null && isLayerDrawn(plan.frame, 'offsets') && column.x >= ISR_WIDTH.usual * em)
    return between(0, column.x);
  return between(isInline ? Math.max(left, afterName) : afterName, endOf(column, plan, layout));
}

function headingShape(column: Column, plan: StagePlan, layout: StageLayout, isBrief: boolean): Shape {
  const { frame } = plan;
  const { partition, x, width } = column;
  const { name } = partition;
  const sole = soleHeading(plan, layout);
  const placed = sole?.name ?? nameOf(column, plan, layout);
  const label = placed.text === name ? name : `${placed.text.replaceAll('\n', ' ')}: ${name}`;
  const title: Shape = {
    part: 'partition',
    ...placed,
    look: partition.isDeleted ? 'deletedName' : 'strong',
    attributes: { ...FOCUSABLE, 'aria-label': label, title: name },
    interaction: { entity: { kind: 'partition', name } },
  };
  const children = hasPartitionNames(plan) ? [title] : [];
  const nameEnd = hasPartitionNames(plan) ? right((sole?.link ?? title).rect) : null;
  const line = isrLineOf(column, nameEnd, sole !== undefined, plan, layout);
  const isr = isLayerDrawn(frame, 'isr') ? describedPartition(frame, name)?.isr : undefined;
  const isLineFree = !placed.text.includes('\n');
  if (isLineFree && partition.isDeleted) {
    const deleted = notesOf([stageLabels(frame.words).deleted], { look: 'anomalous' });
    children.push(...flow(deleted, { ...line, height: HEADING_LINE * layout.em }, layout, { isCentred: true }).shapes);
  } else if (isLineFree && isr) {
    const isAtRight = sole !== undefined || (layout.columns.length === 1 && !hasOwnIsrLine(layout));
    children.push(isrShape(partition, isr, line, frameAt(frame, partition), layout, { isAtRight, isBrief }));
  }
  const rect = { ...layout.heading, x, width };
  return { part: 'heading', key: name, rect, children, attributes: { role: 'columnheader' } };
}

/** Such as "30 s later", where playback stops for a caption. */
export function elapsedLabel({ frame }: StagePlan, layout: StageLayout): Shape[] {
  const { em, heading, format, isInline } = layout;
  const stops = frame.timeline.captions.map(captionStop);
  const index = frame.timeline.captions.findIndex(
    (caption) => captionStop(caption).position === frame.board.position && caption.headline === frame.caption?.headline,
  );
  const micros = index < 1 ? 0 : (stops[index]?.time ?? 0) - (stops[index - 1]?.time ?? 0);
  const hasLeftColumn = format === 'wide' && heading.x > em;
  if (!profileOf(frame).tellsTime || micros < MIN_ELAPSED_MICROS || !(hasLeftColumn || isInline)) return [];
  const text = stageLabels(frame.words).later({ micros: roundedMicros(micros) });
  const height = HEADING_LINE * em;
  const x = hasLeftColumn ? 0 : heading.x + INDENT * em;
  return [textShape('elapsed', { x, y: heading.y + height, height }, 'quiet', text, layout)];
}
