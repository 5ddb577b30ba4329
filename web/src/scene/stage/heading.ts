// Draws the strip above the rows: each partition's name and ISR.

import { captionStop } from '../../engine/timeline';
import type { PartitionView } from '../../engine/view';
import { stageLabels } from '../../text/labels/stage';
import { roundedMicros } from '../../text/quantity';
import type { Words } from '../../text/words';
import { clamp, right } from '../geometry';
import { describedPartition } from '../parts/described';
import { INDENT, isrShape, MORE_WIDTH, TAKE_OVER_WIDTH } from '../parts/heading_controls';
import { HEADING_LINE, hasPartitionNames } from '../parts/layout';
import { flow, notesOf } from '../parts/notes';
import type { StageLayout, StagePlan } from '../parts/plan';
import { allPartitions } from '../parts/selection';
import { stopIndex } from '../parts/stress';
import { isCaptionAbout, isLayerDrawn } from '../parts/subjects';
import { profileOf } from '../profile';
import { allShapes, FOCUSABLE, MIN_TARGET, type Shape } from '../shape';
import { type Fits, fitsIn, shorten, wrap } from '../typesetting';
import { COLUMN_PADDING } from './grid';

/** Shorter times between two captions are not mentioned. */
const MIN_ELAPSED_MICROS = 400_000;
/** A name that is wider than `maxLarge` is set in small type. */
const NAME = { minWidth: 6, maxWidth: 16, maxLarge: 12, gap: 0.7 };
/** Three tokens and a badge. */
const FAULT_WIDTH = 12;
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
  return fitting ?? [`${hasSibling ? '…' : shorten(topic, (start) => fits(`${start}-${number}`))}-${number}`];
}

/** A heading for each column. All call the ISR the same. `hasIsrOnCard`: the controller's card shows the ISR. */
export function headingShapes(plan: StagePlan, layout: StageLayout, hasIsrOnCard: boolean): Shape[] {
  const all = stageLabels(plan.frame.words).inSync;
  const headings = headingsWith(all, plan, layout, hasIsrOnCard);
  const used = new Set(allShapes(headings).flatMap(({ part, text }) => (part === 'isr-title' ? text : [])));
  return used.size > 1 ? headingsWith(all.slice(-1), plan, layout, hasIsrOnCard) : headings;
}

function headingsWith(isrTitles: readonly string[], plan: StagePlan, layout: StageLayout, hasIsrOnCard: boolean) {
  const { frame } = plan;
  const { em, small, measure, heading, columns, isInline } = layout;
  const height = HEADING_LINE * em;
  const hasOwnIsrLine = heading.height > TWO_LINE_HEADING * height;
  const hasMore = allPartitions(frame).length > columns.length;
  return columns.map(({ partition, x, width }, index): Shape => {
    const { name } = partition;
    const left = x + COLUMN_PADDING * em;
    const end = x + width - (hasMore && index === columns.length - 1 ? MORE_WIDTH * em : 3);
    const nameX = isInline ? heading.x + INDENT * em : left;
    // On the name's line, "no leader" or "too few" matters more than the name in full.
    const isFault = !isInline && !hasOwnIsrLine && !hasIsrOnCard && describedPartition(frame, name)?.isr.isFault;
    const nameEnd = isFault ? clamp(nameX + NAME.minWidth * em, end - FAULT_WIDTH * em, end) : end;
    const nameWidth =
      isInline && hasIsrOnCard && !frame.isFreePlay
        ? end - TAKE_OVER_WIDTH * em - nameX
        : Math.min((isInline ? x : nameEnd) - nameX, NAME.maxWidth * em);
    const fontSize = measure(name, em, true) < Math.min(nameWidth, NAME.maxLarge * em) ? em : small;
    // A long name may take the line of an ISR that is healthy and not the subject.
    const maxLines = hasOwnIsrLine && !partition.underReplicated && !isCaptionAbout(frame, 'isr') ? 2 : 1;
    const hasSibling = columns.some(
      (other) => other.partition !== partition && other.partition.topic === partition.topic,
    );
    const lines = nameLines(frame.words, partition, fitsIn(nameWidth, layout, true, fontSize), maxLines, hasSibling);
    const text = lines.join('\n');
    const textWidth = Math.max(...lines.map((line) => measure(line, fontSize, true)));
    // The link to the topic's settings has the corner's first line.
    const isBelowLink = isInline && plan.hasButtons && frame.board.freePlay !== undefined;
    const nameY = isBelowLink ? Math.max(MIN_TARGET, height) : 0;
    const nameHeight = isBelowLink ? 2 * height - nameY : lines.length * height;
    const nameRect = { x: nameX, y: heading.y + nameY, width: textWidth + 1, height: nameHeight };
    const label = text === name ? name : `${lines.join(' ')}: ${name}`;
    const attributes = { ...FOCUSABLE, 'aria-label': label, title: name };
    const interaction = { entity: { kind: 'partition', name } } as const;
    const isNamed = hasPartitionNames(plan);
    const look = partition.isDeleted ? 'deletedName' : 'strong';
    const title: Shape = { part: 'partition', rect: nameRect, look, text, fontSize, attributes, interaction };
    const children = isNamed ? [title] : [];
    if (lines.length === 1 && (partition.isDeleted || (!hasIsrOnCard && isLayerDrawn(frame, 'isr')))) {
      const isrX = isInline || hasOwnIsrLine || !isNamed ? left : right(nameRect) + NAME.gap * em;
      const isrEnd = isInline && profileOf(frame).keepsEmptyLines ? end - TAKE_OVER_WIDTH * em : end;
      const y = heading.y + (hasOwnIsrLine ? height : 0);
      const line = { x: isrX, y, width: (hasOwnIsrLine ? x + width : isrEnd) - isrX, height };
      const deleted = notesOf([stageLabels(frame.words).deleted], { look: 'anomalous' });
      if (partition.isDeleted) children.push(...flow(deleted, line, layout, { isCentred: true }).shapes);
      else children.push(isrShape(partition, line, frame, layout, isrTitles));
    }
    const rect = { ...heading, x, width };
    return { part: 'heading', key: name, rect, children, attributes: { role: 'columnheader' } };
  });
}

/** Such as "30 s later", where playback stops for a caption. */
export function elapsedLabel({ frame }: StagePlan, layout: StageLayout): Shape[] {
  const { em, small, measure, heading, format, isInline } = layout;
  const stops = frame.timeline.captions.map(captionStop);
  const index = stopIndex(frame);
  const micros = index < 1 ? 0 : (stops[index]?.time ?? 0) - (stops[index - 1]?.time ?? 0);
  const hasLeftColumn = format === 'wide' && heading.x > em;
  if (!profileOf(frame).tellsTime || micros < MIN_ELAPSED_MICROS || !(hasLeftColumn || isInline)) return [];
  const text = stageLabels(frame.words).later({ micros: roundedMicros(micros) });
  const height = HEADING_LINE * em;
  const x = hasLeftColumn ? 0 : heading.x + INDENT * em;
  const rect = { x, y: heading.y + height, width: measure(text, small) + 1, height };
  return [{ part: 'elapsed', rect, look: 'quiet', text, fontSize: small }];
}
