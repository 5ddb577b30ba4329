// Chooses which offsets of a long log get a column. The others are folded: a fold is one narrow column for a range of
// offsets. Landmarks are the offsets at which something is happening, such as the high watermark.

import type { CompactionView } from '../../../types/view';
import { type Rect, sum } from '../geometry';
import type { Span } from '../parts/plan';
import { chip, type Shape } from '../shape';
import type { Typography } from '../typesetting';

export interface LogToFold {
  start: number;
  end: number;
  /** Both lists have the most important first. */
  landmarks: readonly number[];
  /** The offsets of the records that matter. */
  wanted: readonly number[];
  /** From `from` on, compaction has left only these records, the newest first. The others get no cells. */
  compaction?: CompactionView | undefined;
}

/** In px. */
export interface Widths {
  available: number;
  cell: number;
  fold(count: number, from: number): number;
}

const widthOfSpan = ({ from, to, isFold }: Span, { cell, fold }: Widths): number =>
  isFold ? fold(to - from, from) : cell;

/** Where a lag is folded, the newest records get at most this share of the columns. */
const TAIL_SHARE = 0.4;

/** A bare number would read as an offset. Cards count their earlier records in the same way. */
export const foldLabel = (count: number): string => `+${count}`;

export function foldShape(count: number, rect: Rect, { small }: Typography, title?: string): Shape {
  return { ...chip('fold', rect, 'fold', foldLabel(count), small), attributes: { title, 'data-omitted': count } };
}

/** Whether compaction has removed all records from one offset up to another. */
export const isRemoved = (compaction: CompactionView | undefined, from: number, to: number): boolean =>
  compaction !== undefined &&
  from >= compaction.from &&
  !compaction.survivors.some((offset) => offset >= from && offset < to);

/** A `cut` divides a fold in two, so that a line can be drawn there. */
export function spansOf(
  { start, end }: Pick<LogToFold, 'start' | 'end'>,
  cells: readonly number[],
  cuts: readonly number[],
): Span[] {
  const edges = [...new Set([start, ...cells.flatMap((cell) => [cell, cell + 1]), ...cuts, end])].sort((a, b) => a - b);
  return edges
    .slice(0, -1)
    .map((from, index) => ({ from, to: edges[index + 1] ?? end, isFold: !cells.includes(from) }));
}

function chooseSpans(log: LogToFold, widths: Widths): Span[] {
  const { start, end, wanted, compaction } = log;
  const capacity = Math.floor(widths.available / widths.cell + 0.01);
  if (end - start <= capacity) {
    const all = Array.from({ length: end - start }, (_, index) => start + index);
    return spansOf(log, all, []);
  }

  const landmarks = log.landmarks.filter((offset) => offset > start && offset < end);
  const cells: number[] = [];
  const cuts: number[] = [];
  const fits = () => sum(spansOf(log, cells, cuts).map((span) => widthOfSpan(span, widths))) <= widths.available + 0.5;
  const tryAdding = (list: number[], offset: number) => {
    if (offset < start || offset >= end || list.includes(offset)) return true;
    list.push(offset);
    if (fits()) return true;
    list.pop();
    return false;
  };
  for (const offset of landmarks.slice(0, 1)) tryAdding(cuts, offset);
  let hasAllWanted = true;
  // While a record that matters is folded, another gets a cell only in place of a fold that would hold it alone.
  const isAlone = (offset: number) =>
    [offset - 1, offset + 1].every((it) => it < start || it >= end || cells.includes(it));
  const tryCell = (offset: number) =>
    (hasAllWanted || isAlone(offset)) && !isRemoved(compaction, offset, offset + 1) && tryAdding(cells, offset);
  const newest = compaction?.survivors ?? Array.from({ length: capacity }, (_, index) => end - 1 - index);
  const extendTail = (length: number) => newest.slice(0, length).every(tryCell);

  for (const offset of wanted) hasAllWanted &&= tryAdding(cells, offset);
  // The line of the high watermark gives way to the record that matters most.
  if (cells.length === 0 && wanted[0] !== undefined) return spansOf(log, wanted.slice(0, 1), []);
  for (const offset of [newest[0] ?? end - 1, ...landmarks.slice(0, 1)]) tryCell(offset);
  if (cells.length === 0) return spansOf(log, [end - 1], []);
  for (const offset of landmarks) if (!tryCell(offset - 1)) tryAdding(cuts, offset);
  for (const offset of landmarks) tryCell(offset);
  const beforeTail = cells.length;
  extendTail(capacity);
  const spans = spansOf(log, cells, cuts);
  if (!spans.some((span) => isFoldedLag(span, log))) return spans;

  // The folds need the room, so that they do not look like less than the cells beside them.
  cells.length = beforeTail;
  extendTail(Math.round(TAIL_SHARE * capacity));
  return spansOf(log, cells, cuts);
}

/** Whether it is a fold of records that some replica lacks, or that are not committed. */
const isFoldedLag = ({ from, isFold }: Span, { landmarks }: LogToFold) =>
  isFold && landmarks.some((offset) => offset <= from);

/**
 * The columns from left to right. A lag that has to be folded takes all the width that is left, so that it is never
 * drawn shorter than a smaller one.
 */
export function foldedSpans(log: LogToFold, widths: Widths): (Span & { width: number })[] {
  const spans = chooseSpans(log, widths);
  const spare = Math.max(0, widths.available - sum(spans.map((span) => widthOfSpan(span, widths))));
  const shares = spans.map((span) => (isFoldedLag(span, log) ? span.to - span.from : 0));
  const unit = spare / Math.max(1, sum(shares));
  return spans.map((span, index) => ({ ...span, width: widthOfSpan(span, widths) + unit * (shares[index] ?? 0) }));
}
