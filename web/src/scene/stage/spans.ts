// Spans are labelled brackets along a log. They mark lost, duplicated and reordered records, a consumer's `lag`, and
// how far a follower is `behind`. The last kind is below the records, and the others are above them. `em` is the font
// size in px.

import type { RecordView } from '../../engine/view';
import { stageWords as text } from '../../text/labels/stage';
import { abbreviatedList } from '../../text/quantity';
import { right } from '../geometry';
import { consumerPositionsOn } from '../replica';
import type { PlacedReplica } from './grid';
import { labelWidth, smallFontSize } from './layout';
import { SAFETY_FACTOR } from './role';
import { isRowAbove } from './selection';

interface OffsetRange {
  /**
   * `reused` is a lost record whose offset another has taken. It gets no bracket, which would seem to mark that other
   * record.
   */
  kind: 'lost' | 'reused' | 'duplicate' | 'reordered' | 'lag' | 'behind';
  label: string;
  /** The wording for the line of the replica's role, which has little space. */
  shortLabel?: string;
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
const ROLE_AND_LABEL_HEIGHT = 3.1;
/** The width of the high watermark's flag as a share of a cell's height, as in rows.css. */
const FLAG_WIDTH = 0.27;

/** The runs of consecutive records that are lost, duplicated or reordered. */
function faultyRanges({ partition, replica }: PlacedReplica, kind: keyof ReturnType<typeof text.span>): OffsetRange[] {
  const records = kind === 'lost' ? (partition.lost ?? []) : replica.records.filter(({ mark }) => mark === kind);
  const runs: Pick<RecordView, 'name' | 'offset'>[][] = [];
  for (const record of records) {
    const currentRun = runs.at(-1);
    if (currentRun?.some(({ offset }) => record.offset <= offset + 1)) currentRun.push(record);
    else runs.push([record]);
  }
  return runs.map((run) => {
    const names = [...new Set(run.map(({ name = '' }) => name))];
    const from = run[0]?.offset ?? 0;
    const label = text.span({ names: abbreviatedList(names) })[kind];
    const isReused = kind === 'lost' && from < replica.logEndOffset;
    if (isReused)
      return {
        kind: 'reused',
        label: text.reused({ names: abbreviatedList(names), offset: from }),
        shortLabel: label,
        from,
        to: from,
      };
    return { kind, label, from, to: (run.at(-1)?.offset ?? 0) + 1 };
  });
}

/**
 * The ranges to mark on a replica: faulty records on the leader, the most lagging consumer, and a follower's missing
 * records.
 */
function rangesOf(placed: PlacedReplica): OffsetRange[] {
  const { frame, partition, replica } = placed;
  const { highWatermark, logEndOffset, behind } = replica;
  const faultKinds = partition.leader === replica.broker ? (['lost', 'duplicate', 'reordered'] as const) : [];
  const ranges = faultKinds.flatMap((kind) => faultyRanges(placed, kind));
  const [slowest] = consumerPositionsOn(frame.board, partition, replica).sort((a, b) => a.position - b.position);
  // The lag is omitted while an open transaction (`holder`) holds back the last stable offset, whose label needs the
  // space.
  if (slowest && highWatermark !== null && slowest.position < highWatermark && replica.holder === undefined) {
    const { node, position } = slowest;
    ranges.push({
      kind: 'lag',
      label: text.lag({ node, records: highWatermark - position }),
      from: position,
      to: highWatermark,
    });
  }
  if (behind > 0 && replica.divergesAt === null && replica.role !== 'offline')
    ranges.push({
      kind: 'behind',
      label: text.behind({ records: behind }),
      from: logEndOffset,
      to: logEndOffset + behind,
    });
  return ranges;
}

/** Places each bracket, and its label where it covers neither the high watermark's flag, another label nor an arrow. */
export function spansOf(placed: PlacedReplica, notesBelow: readonly { isWarning: boolean }[]): SpanScene[] {
  const { frame, em, partition, replica, grid, rect: panel } = placed;
  const isAbove = (broker: number | null) => isRowAbove(frame.board, broker, replica.broker);
  // Fetch arrows come down from the rows above. They end in a cell of the leader's log, and pass other logs anywhere
  // further right.
  const followersAbove = partition.replicas.filter(({ broker, role }) => role === 'follower' && isAbove(broker));
  const arrowWidth = replica.role === 'leader' ? Math.max(grid.cellWidth, 2.5 * em) : panel.width;
  const arrowXs = followersAbove.map(({ logEndOffset }) => grid.xOf(logEndOffset));
  const flagX = grid.xOf(replica.highWatermark ?? 0);
  const occupiedRangesAbove = arrowXs.map((x) => ({ start: x + em / 2, end: x + arrowWidth }));
  occupiedRangesAbove.unshift({ start: flagX, end: flagX + FLAG_WIDTH * grid.cellHeight });
  const hasLineAbove = grid.cellsTop >= ROLE_AND_LABEL_HEIGHT * smallFontSize(em);
  const gap = 0.3 * em;
  // The label for `behind` may go right of the log, unless free play's controls, or an arrow to this row or one below,
  // are there.
  const isFreeRightOfLog = !frame.isFreePlay && isAbove(partition.leader) && replica.role !== 'leader';
  return rangesOf(placed).map(({ kind, label, shortLabel = label, from, to }) => {
    const x = grid.xOf(from);
    const width = Math.max(grid.xOf(to) - x, kind === 'lost' && to > grid.firstOffset ? grid.cellWidth : 0);
    const textWidth = labelWidth(label, em, { bold: true });
    const firstInPanel = (lefts: number[]) => lefts.find((left) => left >= panel.x + EDGE_GAP_PX) ?? null;
    if (kind === 'behind') {
      const fitsRight = isFreeRightOfLog && x + textWidth < right(panel);
      const labelX = firstInPanel([...(fitsRight ? [x + gap] : []), x - textWidth - gap]);
      if (grid.hasNotes && notesBelow.length === 0) return { kind, label, x, width, labelX };
      // A warning such as "cut" would be read as the bracket's label.
      return { kind, label, x, width: notesBelow.some(({ isWarning }) => isWarning) ? 0 : width, labelX: null };
    }
    const centred = x + (width - textWidth) / 2;
    const rightAligned = Math.min(x + width, ...arrowXs.map((arrowX) => arrowX + em / 2)) - textWidth - 1;
    const candidates = [centred, rightAligned, ...occupiedRangesAbove.map(({ end }) => end + 2), x - textWidth - 1];
    const isFree = (left: number) =>
      left + textWidth * SAFETY_FACTOR.role <= right(panel) &&
      occupiedRangesAbove.every(({ start, end }) => left > end || left + textWidth < start);
    const labelX = hasLineAbove ? firstInPanel(candidates.filter(isFree)) : null;
    if (labelX !== null) occupiedRangesAbove.push({ start: labelX - gap, end: labelX + textWidth + gap });
    return { kind, label: labelX === null ? shortLabel : label, x, width, labelX };
  });
}
