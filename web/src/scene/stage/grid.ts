// Works out a `Grid`: the columns for one partition's offsets. plan.ts has a diagram. All replicas share the columns,
// so a copy is straight below its original.
//
// A record is a cell, and the step is the distance from one cell to the next. If a log doesn't fit, its cells shrink,
// and then ranges of records become folds such as "+40" (folds.ts). After the longest log come an empty slot for the
// next record, and the trunk, which is the vertical strip in which messages pass other rows. Free play's logs
// follow simpler rules (still_grid.ts).

import type { CompactionView, PartitionView, ReplicaView } from '../../../types/view';
import { TRUNCATED_VISIBLE_MICROS } from '../../model/run/recent_events';
import { stageLabels } from '../../text/labels/stage';
import type { Frame } from '../frame';
import { clamp, type Rect } from '../geometry';
import { byImportance, IMPORTANCE, importanceOfRecord } from '../importance';
import { modeOf } from '../mode';
import { describedReplica } from '../parts/described';
import { COLUMN_WIDTH } from '../parts/log_rows';
import type { Column, Grid, Panel, StageLayout, StagePlan } from '../parts/plan';
import { extentOf } from '../parts/selection';
import { isAnyCaptionAbout, isLayerRequested } from '../parts/subjects';
import { printable, widestOf } from '../typesetting';
import { CELL, CELL_GAP, CELL_PADDING_PX, halvesOf, recordLabel, recordLook } from './cell';
import { foldLabel, isRemoved } from './folds';
import { type Columns, columnsAt, type LogInRoom, tightColumns } from './tight_cells';

/** In em: the width kept for the notes beside a log, which is at most `maxShare` of its column. */
export const NOTES_WIDTH = { usual: 9.5, forOutcome: 15, maxShare: 0.5 };
/** The share of its row's height that a cell takes beside the notes. */
const INLINE_CELL_SHARE = 0.62;
/** In multiples of the small font size: a cell with room for two lines. */
const TWO_LINE_CELL = 2.7;
/** In em: the gaps above and below stacked cells, and how far the cells may move down in a tall row. */
const STACKED = { above: 0.2, below: 0.2, maxDrop: 0.9 };
/** In em: the space after a log that has no trunk. */
const LOG_END = 0.2;
/** A trunk takes this share of its column, but at most `max` em. In that width, two messages can pass each other. */
const TRUNK = { share: 0.1, max: 3.3 };
/** In em: the space between a column's edge and its first cell. */
export const COLUMN_PADDING = 0.45;
/** In em: the least width of a fold, and what it adds to that of its number. */
const FOLD = { minWidth: 1.6, padding: 0.3, wordPadding: 0.8 };
/** How many of the newest records are searched for one that the caption names. */
const MAX_RECORDS_BACK = 64;
/** Where the reader acts, a log keeps this many of its newest records in sight. */
export const NEWEST_IN_SIGHT = 3;
/** A label such as "commit" becomes a tick if the log would otherwise show fewer cells than this. */
const MIN_CELLS_WITH_LONG_LABELS = 5;

/** The records that a replica has just truncated. They stay for a moment after its log's end. */
export function truncatedRecords({ recentEvents, board }: Frame, partition: PartitionView, replica: ReplicaView) {
  const last = recentEvents.findLast(
    ({ logChange }) => logChange?.partition === partition.name && logChange.broker === replica.broker,
  );
  if (!last?.logChange?.isTruncation || board.time - last.time > TRUNCATED_VISIBLE_MICROS) return [];
  return replica.cut ?? [];
}

/** The fold that an offset is in, if any. */
export const foldAt = ({ spans }: Grid, offset: number): Grid['spans'][number] | undefined =>
  spans.find(({ from, to, isFold }) => isFold && offset >= from && offset < to);

/** Whether an offset has a column of its own. */
export const isInSight = (grid: Grid, offset: number): boolean =>
  offset >= (grid.spans[0]?.from ?? grid.endOffset) && foldAt(grid, offset) === undefined;

/** The offsets that have a cell of their own, and that of the slot if there is one. */
export const offsetsInSight = ({ spans, trunkX, endOffset }: Grid): number[] => [
  ...spans.flatMap(({ from, isFold }) => (isFold ? [] : from)),
  ...(trunkX === null ? [] : [endOffset]),
];

/** The band is a line below the cells, with their leader epochs or with what is flushed to disk. */
export function bandOf(frame: Frame): Grid['band'] {
  if (frame.diskLayer || isLayerRequested(frame, 'disks')) return 'disks';
  return frame.internals || isLayerRequested(frame, 'epochs') ? 'epochs' : null;
}

/** A row's height without its disks. */
export const logHeight = ({ rows, diskHeight = 0 }: StageLayout) => (rows[0]?.height ?? 0) - diskHeight;

/** The greatest height of a cell (`side`), and the band if the row has the space for it. */
function heightsOf({ frame, noteLines }: StagePlan, layout: StageLayout) {
  const { em, lineHeight: line, isInline, format, rowPadding } = layout;
  const rowHeight = logHeight(layout);
  const free = rowHeight - 2 * rowPadding - (isInline ? 0 : line + STACKED.above * em + 2 + noteLines * line);
  const band = free >= CELL.min * em + line ? bandOf(frame) : null;
  const bandHeight = band === null ? 0 : line + 2;
  const maxStacked = (format === 'narrow' ? CELL.maxNarrow : CELL.maxStacked) * em;
  // Stacked cells leave two lines for notes if they can, and otherwise one.
  const leaves = (lines: number, cellHeight: number) => free - bandHeight - lines * line >= cellHeight;
  const forNotes = (leaves(2, 2 * line + 1) ? 2 : Number(leaves(1, CELL.minAboveNote * em))) * line;
  const stacked = Math.min(maxStacked, free - bandHeight - (noteLines > 0 ? 0 : forNotes));
  const inline = Math.min(
    CELL.max * em,
    Math.max(INLINE_CELL_SHARE * rowHeight, CELL.minInline * em),
    free - bandHeight,
  );
  return { band, bandHeight, side: Math.floor(isInline ? inline : stacked) };
}

/**
 * The width that the texts of all cells need, with the shortest and with the longest wording of their labels. A key
 * stays on one line up to `unbrokenWidth`.
 */
function textWidths({ plan, layout, partition: { name, replicas }, side }: LogInRoom, unbrokenWidth: number) {
  const hasTwoLines = side >= 2 * layout.lineHeight;
  const widest = (...lines: string[]) => widestOf(lines, layout);
  const widthOfKey = (key: string, hasLabel: boolean) =>
    !hasLabel && hasTwoLines && widest(key) > unbrokenWidth ? widest(...halvesOf(key)) : widest(key);
  const ofRun = widthOfKey(printable(extentOf(plan.frame, name)?.longestName ?? ''), false);
  const widths = { short: ofRun, long: ofRun };
  // Most records are in every replica.
  const measured = new Set<string>();
  for (const { broker, records } of replicas) {
    const described = describedReplica(plan.frame, name, broker);
    for (const record of records) {
      const labels = hasTwoLines || !record.name ? recordLabel(plan, described, record) : [];
      const id = `${record.name}\n${labels}`;
      if (measured.has(id)) continue;
      measured.add(id);
      const ofKey = widthOfKey(printable(record.name ?? ''), labels.length > 0);
      widths.short = Math.max(widths.short, ofKey, widest(labels.at(-1) ?? ''));
      widths.long = Math.max(widths.long, ofKey, widest(labels[0] ?? ''));
    }
  }
  return widths;
}

/**
 * The step at which a text of this width fits its cell. A long name gets more than its usual share only up to the step
 * `roomy`, at which the whole log is still in sight.
 */
function stepForText(textWidth: number, small: number, gap: number, roomy: number): number {
  const maxWidth = clamp(roomy - gap - CELL_PADDING_PX - 0.2, CELL.nameWidth * small, CELL.maxNameWidth * small);
  const cellWidth = Math.min(textWidth, maxWidth) + CELL_PADDING_PX + 0.1;
  return Math.min(cellWidth + gap, cellWidth / (1 - CELL_GAP.maxShare));
}

/**
 * The offsets of the records that matter, the most important first. Of a run of harmed records those are the first and
 * the last, because the fold between them takes their colour.
 */
function importantOffsets(frame: Frame, { name, replicas }: PartitionView, focused: readonly number[]): number[] {
  const all = replicas.flatMap(({ broker, records }) => {
    const described = describedReplica(frame, name, broker);
    const weighed = records.map((record) => {
      const look = recordLook(frame, described, record.offset);
      const importance = importanceOfRecord(frame, record.name, look, `${name}@${record.offset}`);
      return { offset: record.offset, importance };
    });
    const isWithinRun = (index: number) =>
      [index - 1, index, index + 1].every((each) => weighed[each]?.importance === IMPORTANCE.trouble);
    return weighed.filter(({ importance }, index) => importance > IMPORTANCE.rest && !isWithinRun(index));
  });
  const newestFirst = all.sort((a, b) => b.offset - a.offset);
  return [
    ...new Set([...focused, ...byImportance(newestFirst, ({ importance }) => importance).map(({ offset }) => offset)]),
  ];
}

/** The offset of the newest record that is at risk, unless it is too old to be asked for. */
export function newestAtRisk(frame: Frame, { name, replicas }: PartitionView): number | undefined {
  const ends = replicas.flatMap(({ broker, logEndOffset }) => {
    const described = describedReplica(frame, name, broker);
    const index = described.records.findLastIndex(({ from }) => recordLook(frame, described, from) === 'atRisk');
    const end = described.records[index + 1]?.from ?? logEndOffset;
    return index >= 0 && logEndOffset - end < MAX_RECORDS_BACK ? end : [];
  });
  return ends.length > 0 ? Math.max(...ends) - 1 : undefined;
}

/** What compaction has left of the logs together. A record keeps its cell for as long as any replica has it. */
function compactionOf({ replicas }: PartitionView): CompactionView | undefined {
  const longest = Math.max(...replicas.map(({ logEndOffset }) => logEndOffset));
  const compacted = replicas.flatMap(({ compaction }) => compaction ?? []);
  if (!replicas.some(({ compaction, logEndOffset }) => compaction && logEndOffset === longest)) return undefined;
  const kept = replicas.flatMap(
    ({ compaction, records }) => compaction?.survivors ?? records.map(({ offset }) => offset),
  );
  const survivors = [...new Set(kept)].sort((a, b) => b - a);
  return { from: Math.max(...compacted.map(({ from }) => from)), survivors };
}

/** The offsets that a partition's replicas span together, with the records that were just truncated. */
export function offsetsOf(frame: Frame, partition: PartitionView) {
  const endOf = (replica: ReplicaView) => replica.logEndOffset + truncatedRecords(frame, partition, replica).length;
  const end = Math.max(0, ...partition.replicas.map(endOf));
  return { start: Math.min(end, ...partition.replicas.map(({ logStartOffset }) => logStartOffset)), end };
}

export const foldWidthOf = (count: number, { em, small, measure }: StageLayout): number =>
  Math.max(FOLD.minWidth * em, measure(foldLabel(count), small) + FOLD.padding * em);

/** The offsets that a partition's replicas span together, which of them matter, and how wide their folds would be. */
function contentOf(partition: PartitionView, frame: Frame, layout: StageLayout) {
  const { em, small, measure } = layout;
  const { name } = partition;
  const { start: startOffset, end: endOffset } = offsetsOf(frame, partition);

  const compaction = compactionOf(partition);
  const fold = (count: number, from = -1) => {
    const word =
      layout.format !== 'narrow' && isRemoved(compaction, from, from + count) ? stageLabels(frame.words).removed : '';
    const forWord = word === '' ? 0 : measure(word, small) + FOLD.wordPadding * em;
    return Math.max(foldWidthOf(count, layout), forWord);
  };
  // Widths follow from the whole run, so that a send or a seek only fills the columns.
  const length = Math.max(endOffset - startOffset, extentOf(frame, name)?.length ?? 0);
  const foldWidth = fold(length);
  const focused = frame.focus.flatMap((item) => (item.startsWith(`${name}@`) ? Number(item.split('@')[1]) : []));
  const recent = focused.filter((offset) => offset < endOffset && offset >= endOffset - MAX_RECORDS_BACK);
  const newest = Array.from({ length: NEWEST_IN_SIGHT }, (_, index) => endOffset - 1 - index);
  const ofReader = modeOf(frame).isHandsOn ? [newestAtRisk(frame, partition) ?? [], newest].flat() : [];
  recent.push(...ofReader.filter((offset) => offset >= startOffset));
  // A few records that await their commit are what a story is showing, so no fold may stand among them.
  const uncommitted = endOffset - (partition.committed ?? endOffset);
  const pending = uncommitted <= NEWEST_IN_SIGHT ? newest.slice(0, Math.max(0, uncommitted)) : [];
  const wanted = [...new Set([...importantOffsets(frame, partition, recent), ...pending])];
  // The record that matters most may need a fold on each side.
  const [first = startOffset] = wanted;
  const foldsWidth = (first > startOffset && first < endOffset - 1 ? 2 : 1) * foldWidth;
  const log = { start: startOffset, end: endOffset, landmarks: partition.landmarks ?? [], wanted, compaction };
  return { log, length, focused, recent, fold, foldWidth, foldsWidth };
}

type Content = ReturnType<typeof contentOf>;

export const trunkWidthOf = ({ width }: Column, { em, corridor }: StageLayout): number =>
  clamp(TRUNK.share * width, corridor, TRUNK.max * em);

/** The width that the trunk and the notes leave for the log. Only a log with a trunk has a slot for the next record. */
function roomOf(column: Column, { length, foldsWidth }: Content, plan: StagePlan, layout: StageLayout) {
  const { partition, width } = column;
  const { frame } = plan;
  const { name } = partition;
  const { em, small, corridor, isInline } = layout;
  // A narrow column has room for arrows or for long names, and has the names unless the story is about fetches.
  const halves = isAnyCaptionAbout(frame, 'fetches')
    ? []
    : halvesOf(printable(extentOf(frame, name)?.longestName ?? ''));
  const nameWidth = Math.min(CELL.nameWidth * small, widestOf(halves, layout));
  const besideCell = (length > 1 ? foldsWidth : 0) + Math.max(0, nameWidth + CELL_PADDING_PX - CELL.minStep * em);
  const hasTrunk = !partition.isDeleted && width >= COLUMN_WIDTH.withCorridor * em + besideCell;
  const hasOutcome = partition.refused !== undefined || plan.noteLines > 0;
  const notesWidth = Math.min(
    (hasOutcome ? NOTES_WIDTH.forOutcome : NOTES_WIDTH.usual) * em,
    NOTES_WIDTH.maxShare * width,
  );
  // Records come first, so notes beside the log give up what the trunk has more than a corridor.
  const trunkWidth = isInline ? corridor : trunkWidthOf(column, layout);
  const logWidth = width - COLUMN_PADDING * em - (hasTrunk ? trunkWidth : LOG_END * em) - (isInline ? notesWidth : 0);
  return { hasTrunk, logWidth, slots: Number(hasTrunk) };
}

/** Chooses the width of the cells, as the step from one to the next. */
function chooseStep(given: LogInRoom, gap: number): number {
  const { plan, layout, log, length, focused, foldWidth, foldsWidth, logWidth, slots, side } = given;
  const { frame } = plan;
  const { em, small } = layout;
  const count = length + slots;
  const unbrokenWidth = Math.min(CELL.nameWidth * small, logWidth / count - gap - CELL_PADDING_PX - 0.2);
  const { short, long } = textWidths(given, unbrokenWidth);
  // What the labels need. The long ones are used if enough cells still fit.
  const shortStep = stepForText(short, small, gap, logWidth / count);
  const longStep = stepForText(long, small, gap, logWidth / count);
  const textStep = longStep * Math.min(count, MIN_CELLS_WITH_LONG_LABELS) <= logWidth ? longStep : shortStep;
  // At least one record has to fit. Within that limit, a cell is square unless its label needs more.
  const maxStep = (logWidth - (count > 1 + slots ? foldsWidth : 0)) / (1 + slots);
  const minStep = Math.min(Math.max(CELL.minStep * em, textStep), maxStep);
  const usualStep = Math.max(minStep, Math.min(side + gap, logWidth / (2 + slots), maxStep));
  const shrunkStep = Math.max(minStep, CELL.shrunk * usualStep);

  // Cells shrink further only to show more of a log that takes no sends, or the records that the caption names.
  const wholeStep = logWidth / Math.max(1, count);
  const stepFrom = (offset: number) =>
    (logWidth - (offset > log.start ? foldWidth : 0)) / Math.max(1, log.end - offset + slots);
  const isGrowing = !modeOf(frame).isSizedForRun && frame.canAct;
  const needed = [...(isGrowing ? [] : [Math.max(minStep, wholeStep)]), ...focused.map(stepFrom)].filter(
    (it) => it >= minStep,
  );
  return Math.min(usualStep, Math.max(wholeStep, Math.min(shrunkStep, ...needed)));
}

/** Divides the log into cells and folds. */
function chooseColumns(given: LogInRoom): Columns {
  const { plan, layout, length, logWidth, slots, side } = given;
  const { em } = layout;
  const gap = clamp(CELL_GAP.share * side, CELL_GAP.minPx, CELL_GAP.max * em);
  const roomyStep = chooseStep(given, gap);
  // The empty slot need not be as wide as a long name, if that would fold records away.
  const isCrowded = (length + slots) * roomyStep > logWidth + 0.5;
  const hasLongNames = roomyStep > side + gap;
  const slotStep = isCrowded && hasLongNames ? Math.min(roomyStep, CELL.slotStep * em) : roomyStep;
  const roomy = columnsAt(given, roomyStep, slotStep, gap);
  return isCrowded && modeOf(plan.frame).isSizedForRun ? tightColumns(roomy, given) : roomy;
}

/** Places the cells and folds side by side in their column, and then the trunk. */
export function placeColumns(
  column: Column,
  { folded, ...steps }: Columns,
  endOffset: number,
  hasTrunk: boolean,
  layout: StageLayout,
) {
  let logEnd = column.x + COLUMN_PADDING * layout.em;
  const spans = folded.map((span) => {
    logEnd += span.width;
    return { ...span, x: logEnd - span.width };
  });
  const xOf = (offset: number) =>
    spans.find(({ to }) => offset < to)?.x ?? logEnd + (offset > endOffset ? steps.slotStep : 0);
  const trunkWidth = trunkWidthOf(column, layout);
  const trunkX = layout.isInline ? xOf(endOffset + 1) + trunkWidth / 2 : column.x + column.width - trunkWidth / 2;
  return { ...column, ...steps, spans, xOf, endOffset, trunkWidth, trunkX: hasTrunk ? trunkX : null };
}

/** Where the cells stand within the height of their row. */
function placeVertically(
  { step, gap }: Columns,
  heights: ReturnType<typeof heightsOf>,
  plan: StagePlan,
  layout: StageLayout,
) {
  const { side, band, bandHeight } = heights;
  const { em, small, lineHeight: line, isInline, rowPadding } = layout;
  const cellHeight = Math.min(side, Math.max(step - gap, Math.min(side, TWO_LINE_CELL * small)));
  const rowHeight = logHeight(layout);
  // Stacked, the role's line is above the cells. They move towards the middle if two lines still fit below them.
  const spareHeight =
    rowHeight - 2 * rowPadding - side - bandHeight - (3 + plan.noteLines) * line - (STACKED.above + STACKED.below) * em;
  const stackedTop =
    rowPadding + line + STACKED.above * em + clamp(spareHeight, 0, STACKED.maxDrop * em) + (side - cellHeight) / 3;
  const cellTop = isInline ? (rowHeight - cellHeight - bandHeight) / 2 : stackedTop;
  return { cellTop, cellHeight, band, bandHeight };
}

/** Measures the log, chooses its cells and folds, and places them. */
export function gridOf(column: Column, plan: StagePlan, layout: StageLayout): Grid {
  const { partition } = column;
  const heights = heightsOf(plan, layout);
  const content = contentOf(partition, plan.frame, layout);
  const { start, end } = content.log;
  const room = roomOf(column, content, plan, layout);
  const columns = chooseColumns({ ...content, ...room, plan, layout, partition, side: heights.side });
  const tailStart = columns.folded.findLast(({ isFold }) => isFold)?.to ?? start;
  return {
    ...placeColumns(column, columns, end, room.hasTrunk, layout),
    ...placeVertically(columns, heights, plan, layout),
    recordsNeeded: end - Math.min(tailStart, ...content.recent) + 1,
    hasNotesBeside: layout.isInline,
  };
}

export const stepAt = ({ spans, step, slotStep, endOffset }: Grid, offset: number): number =>
  spans.find(({ from, isFold }) => from === offset && !isFold)?.width ?? (offset < endOffset ? step : slotStep);

export function cellRect({ grid, row }: Panel, offset: number): Rect {
  const { xOf, gap, cellTop, cellHeight } = grid;
  return { x: xOf(offset) + gap / 2, y: row.y + cellTop, width: stepAt(grid, offset) - gap, height: cellHeight };
}
