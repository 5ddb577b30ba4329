// Spans are labelled brackets along a log. They mark lost, duplicated and reordered records, a consumer's `lag`, and how far a
// follower is `behind`. The last kind is below the records, and the others are above them. `em` is the font size in px.

import type { RecordView } from '../../engine/view';
import { stageText as text } from '../../text/stage';
import { right } from '../geometry';
import { consumerPositionsOn } from '../replica';
import type { PlacedReplica } from './grid';
import { labelWidth, smallFontSize } from './layout';
import { isRowAbove } from './selection';

interface OffsetRange {
  kind: 'lost' | 'duplicate' | 'reordered' | 'lag' | 'behind';
  label: string;
  /** Offsets; `to` is exclusive. */
  from: number;
  to: number;
}

export interface SpanScene extends Pick<OffsetRange, 'kind' | 'label'> {
  x: number;
  width: number;
  /** Where its label begins; null if the label does not fit and is shown after the replica's role instead. */
  labelX: number | null;
}

const EDGE_GAP_PX = 4;
/** The height that the role and a line of labels need above the cells, in multiples of the small font size. */
const TWO_LINES = 3.1;
/** The width of the high watermark's flag as a share of a cell's height, as in rows.css. */
const FLAG_WIDTH = 0.27;

/** The runs of consecutive records that are lost, duplicated or reordered. */
function faultyRanges({ partition, replica }: PlacedReplica, kind: keyof typeof text.span): OffsetRange[] {
  const records = kind === 'lost' ? (partition.lost ?? []) : replica.records.filter(({ mark }) => mark === kind);
  const runs: Pick<RecordView, 'name' | 'offset'>[][] = [];
  for (const record of records) {
    const currentRun = runs.at(-1);
    if (currentRun?.some(({ offset }) => record.offset <= offset + 1)) currentRun.push(record);
    else runs.push([record]);
  }
  return runs.map((run) => {
    const label = text.span[kind]([...new Set(run.map(({ name = '' }) => name))]);
    return { kind, label, from: run[0]?.offset ?? 0, to: (run.at(-1)?.offset ?? 0) + 1 };
  });
}

/** The ranges to mark on a replica: faulty records on the leader, the most lagging consumer, and a follower's missing records. */
function rangesOf(placed: PlacedReplica): OffsetRange[] {
  const { frame, partition, replica } = placed;
  const { highWatermark, logEndOffset, behind } = replica;
  const faultKinds = partition.leader === replica.broker ? (['lost', 'duplicate', 'reordered'] as const) : [];
  const ranges = faultKinds.flatMap((kind) => faultyRanges(placed, kind));
  const [slowest] = consumerPositionsOn(frame.board, partition, replica).sort((a, b) => a.position - b.position);
  const lag = slowest && highWatermark !== null ? highWatermark - slowest.position : 0;
  // The lag is omitted while an open transaction holds back the last stable offset (`holder`), whose label needs the space.
  if (slowest && lag > 0 && replica.holder === undefined)
    ranges.push({
      kind: 'lag',
      label: text.lag(slowest.node, lag),
      from: slowest.position,
      to: slowest.position + lag,
    });
  if (behind > 0 && replica.divergesAt === null && replica.role !== 'offline')
    ranges.push({ kind: 'behind', label: text.behind(behind), from: logEndOffset, to: logEndOffset + behind });
  return ranges;
}

export function spansOf(placed: PlacedReplica, { hasNoteBelow }: { hasNoteBelow: boolean }): SpanScene[] {
  const { frame, em, partition, replica, grid, rect: panel } = placed;
  const isAbove = (broker: number | null) => isRowAbove(frame.board, broker, replica.broker);
  // Labels must end left of the fetch arrows that come down from the rows above.
  const followersAbove = partition.replicas.filter(({ broker, role }) => role === 'follower' && isAbove(broker));
  const maxX = Math.min(
    right(panel) - EDGE_GAP_PX,
    ...followersAbove.map((follower) => grid.xOf(follower.logEndOffset) + em / 2),
  );
  const flagX = grid.xOf(replica.highWatermark ?? 0);
  const occupiedRangesAbove = [{ start: flagX, end: flagX + FLAG_WIDTH * grid.cellHeight }];
  const [hasLineAbove, gap] = [grid.cellsTop >= TWO_LINES * smallFontSize(em), 0.3 * em];
  // The label for `behind` may go right of the log, unless free play's controls, or an arrow to this row or one below, are there.
  const isFreeRightOfLog = !frame.isFreePlay && isAbove(partition.leader) && replica.role !== 'leader';
  return rangesOf(placed).map(({ kind, label, from, to }) => {
    const x = grid.xOf(from);
    const width = Math.max(grid.xOf(to) - x, kind === 'lost' && to > grid.firstOffset ? grid.cellWidth : 0);
    const textWidth = labelWidth(label, em, { bold: true });
    const firstInPanel = (lefts: number[]) => lefts.find((left) => left >= panel.x + EDGE_GAP_PX) ?? null;
    if (kind === 'behind') {
      const fitsRight = isFreeRightOfLog && x + textWidth < right(panel);
      const labelX = firstInPanel([x - textWidth - gap, ...(fitsRight ? [x + gap] : [])]);
      return { kind, label, x, width, labelX: grid.hasNotes && !hasNoteBelow ? labelX : null };
    }
    const centred = x + (width - textWidth) / 2;
    const rightAligned = Math.min(x + width, maxX) - textWidth - 1;
    const candidates = [centred, rightAligned, ...occupiedRangesAbove.map(({ end }) => end + 2), x - textWidth - 1];
    const isFree = (left: number) =>
      left + textWidth <= maxX && occupiedRangesAbove.every(({ start, end }) => left > end || left + textWidth < start);
    const labelX = hasLineAbove ? firstInPanel(candidates.filter(isFree)) : null;
    if (labelX !== null) occupiedRangesAbove.push({ start: labelX - gap, end: labelX + textWidth + gap });
    return { kind, label, x, width, labelX };
  });
}
