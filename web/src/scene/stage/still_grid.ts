// The `Grid` of a log in free play, where notes give way and records don't. The size of a cell depends only on the
// column and the row, and among several logs on the length of its own name. A log that outgrows its column loses its
// oldest records to a fold, and so only ever moves left.
//
// Each row keeps a line above its cells and one below them. Those have the notes that find no room beside the log, and
// the band of epochs.
//
// The one exception is on a phone, where few records fit. The newest record that is at risk keeps its cell there, and
// the cells narrow to make room for it.

import type { PartitionView } from '../../../types/view';
import type { Frame } from '../frame';
import { clamp, sum } from '../geometry';
import { modeOf } from '../mode';
import { describedPartition } from '../parts/described';
import type { Column, Grid, StageLayout, StagePlan } from '../parts/plan';
import { printable, widestOf } from '../typesetting';
import { CELL, CELL_GAP, CELL_PADDING_PX } from './cell';
import { spansOf } from './folds';
import {
  bandOf,
  COLUMN_PADDING,
  foldWidthOf,
  logHeight,
  NEWEST_IN_SIGHT,
  NOTES_WIDTH,
  newestAtRisk,
  offsetsOf,
  placeColumns,
  truncatedRecords,
  trunkWidthOf,
} from './grid';
import type { Columns, LogInRoom } from './tight_cells';

/** A wide single log has room for this many offsets: the tour's records, and the slot after them. */
const OFFSETS = 8;
/** In em. Only a column that could not otherwise hold its folds, its records and the slot goes below `least`. */
const STEP = { tight: 1.6, least: 2.7, most: 3.95 };
/** In multiples of the small font size: notes stay beside the log for as long as it leaves them this width. */
const MIN_NOTES_WIDTH = 7.5;
/** In em. */
const CELL_HEIGHT = { least: 2.1, most: 3.25 };

/**
 * The log that is opened from a busy tape has long, numbered names, and a compacted one has gaps. Both need cells that
 * follow their content.
 */
export const standsStill = (frame: Frame, { replicas }: PartitionView): boolean =>
  !modeOf(frame).isSizedForRun &&
  !(frame.picture === 'partition' && frame.board.tapes?.isBusy) &&
  !replicas.some(({ compaction }) => compaction);

/** From the return of a replica whose log has diverged, until its truncated records have left the picture. */
function isReconciling(frame: Frame, partition: PartitionView): boolean {
  return partition.replicas.some(
    (replica) =>
      replica.role !== 'leader' &&
      frame.board.brokers.some(({ id, state }) => id === replica.broker && state !== 'down') &&
      (replica.divergesAt !== null || truncatedRecords(frame, partition, replica).length > 0),
  );
}

/**
 * The columns with a folded record in a cell of its own. The line of the high watermark stays between two of them. If
 * the cells would become illegible, the oldest of the others are folded.
 */
function withCellAt(
  offset: number,
  { folded, step: usualStep, gap }: Columns,
  committed: number,
  { logWidth, slots }: Pick<LogInRoom, 'logWidth' | 'slots'>,
  layout: StageLayout,
): Columns {
  const log = { start: folded[0]?.from ?? 0, end: folded.at(-1)?.to ?? 0 };
  const cuts = [clamp(committed, log.start, log.end)];
  for (const newest = folded.flatMap(({ from, isFold }) => (isFold ? [] : from)); ; newest.shift()) {
    const spans = spansOf(log, [offset, ...newest], cuts);
    const foldWidths = spans.map(({ from, to, isFold }) => (isFold ? foldWidthOf(to - from, layout) : 0));
    const step = Math.min(usualStep, (logWidth - sum(foldWidths)) / (1 + newest.length + slots));
    if (step >= CELL.legibleStep * layout.em || newest.length <= 1)
      return {
        folded: spans.map((span, index) => ({ ...span, width: foldWidths[index] || step })),
        step,
        slotStep: step,
        gap,
      };
  }
}

export function stillGrid(column: Column, { frame }: StagePlan, layout: StageLayout): Grid {
  const { partition, x, width } = column;
  const { em, small, lineHeight: line, isInline, format, rowPadding, columns } = layout;
  const rowHeight = logHeight(layout);
  // On a wide stage, messages pass through the rows' padding.
  const margin = line + 2 + (format === 'wide' ? rowPadding - 1 : 2);
  const hasLines = rowHeight >= CELL_HEIGHT.least * em + 2 * (line + 2);

  const inner = width - COLUMN_PADDING * em - (isInline && !hasLines ? NOTES_WIDTH.usual * em : 0);
  const leastFold = foldWidthOf(1, layout);
  const trunkWidth = trunkWidthOf(column, layout);
  const hasTrunk = !partition.isDeleted && inner - trunkWidth >= leastFold + 2 * STEP.tight * em;
  const logWidth = inner - (hasTrunk ? trunkWidth : 0);
  const slots = Number(hasTrunk);
  const isOnPhone = format === 'narrow' && columns.length === 1;
  const stepForNewest = (folds: number) =>
    Math.max(CELL.legibleStep * em, (logWidth - folds * foldWidthOf(99, layout)) / (NEWEST_IN_SIGHT + slots));
  const step = Math.min(
    columns.length > 1 ? stepForNewest(1) : Math.max(logWidth / OFFSETS, STEP.least * em),
    isOnPhone ? stepForNewest(2) : width,
    STEP.most * em,
    (logWidth - leastFold) / (1 + slots),
  );
  const gap = Math.max(CELL_GAP.minPx, CELL_GAP.share * step - 1);
  const free = isInline && !hasLines ? rowHeight - 2 * rowPadding : rowHeight - 2 * margin;
  const cellHeight = clamp(Math.min(step - gap, free), CELL_HEIGHT.least * em, CELL_HEIGHT.most * em);
  const centred = (rowHeight - cellHeight) / 2;
  // Stacked, the role is above the cells and all other notes are below them.
  const cellTop = isInline ? centred : clamp(centred, line + 2, rowPadding + line + CELL_GAP.max * em);

  // A single log keeps room for two folds, so that the high watermark can stand between them.
  const foldCount = columns.length === 1 && logWidth >= 2 * (leastFold + step) + CELL.min * em ? 2 : 1;
  const { start, end } = offsetsOf(frame, partition);
  const foldsWidth = (first: number) => (first > start ? foldCount * foldWidthOf(first - start, layout) : 0);
  // Several logs have cells for a letter. A longer name widens its own, even if fewer then fit.
  const records = columns.length > 1 ? partition.replicas.flatMap(({ records, cut = [] }) => [...records, ...cut]) : [];
  const cellAt = (from: number) => {
    const names = records.flatMap(({ offset, name = '' }) => (offset === from ? printable(name) : []));
    const forName = Math.min(widestOf(names, layout), CELL.nameWidth * small) + CELL_PADDING_PX + gap + 0.1;
    const most = logWidth - foldWidthOf(from + 1, layout) - slots * step;
    return { from, to: from + 1, isFold: false, width: clamp(forName, step, most) };
  };
  const cellsBetween = (first: number, to: number) => Array.from({ length: to - first }, (_, i) => cellAt(first + i));
  const firstInSight = (logEnd: number) => {
    const widthFrom = (first: number) => sum(cellsBetween(first, logEnd).map((cell) => cell.width)) + slots * step;
    let first = Math.max(start, logEnd + slots - Math.floor(logWidth / step + 0.01));
    while (first < logEnd - 1 && foldsWidth(first) + widthFrom(first) > logWidth + 0.5) first += 1;
    return first;
  };
  // A truncation doesn't move the log back, unless even its next record would then be folded.
  const unmoved = firstInSight(Math.max(end, describedPartition(frame, partition.name)?.longestEnd ?? 0));
  const first = unmoved <= end ? unmoved : firstInSight(end);

  const { committed = start } = partition;
  const edges = foldCount > 1 && committed > start && committed < first ? [start, committed, first] : [start, first];
  const folds = edges.slice(1).map((to, index) => ({ from: edges[index] ?? start, to, isFold: true }));
  const folded = first > start ? folds.map((fold) => ({ ...fold, width: foldsWidth(first) / folds.length })) : [];
  const usual = { folded: [...folded, ...cellsBetween(first, end)], step, slotStep: step, gap };
  const atRisk = (isOnPhone ? newestAtRisk(frame, partition) : undefined) ?? end;
  const shown = atRisk < first ? withCellAt(atRisk, usual, committed, { logWidth, slots }, layout) : usual;
  const grid = placeColumns(column, shown, end, hasTrunk, layout);

  const besideTrunk = x + width - grid.xOf(end + 1) - trunkWidth;
  const band = hasLines ? (bandOf(frame) ?? (isReconciling(frame, partition) ? 'epochs' : null)) : null;
  return {
    ...grid,
    recordsNeeded: end - Math.min(first, atRisk) + 1,
    cellTop,
    cellHeight,
    band,
    bandHeight: band === null ? 0 : line - 1,
    hasNotesBeside: isInline && (!hasLines || besideTrunk >= MIN_NOTES_WIDTH * small),
  };
}
