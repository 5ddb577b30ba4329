// Labelled brackets on a log. They mark lost, duplicated and reordered records, and the lag of consumers and followers.

import type { RecordView } from '../../engine/view';
import { stageText as text } from '../../text/stage';
import { right } from '../geometry';
import { consumersOf } from '../replica';
import { textWidth } from '../text_width';
import type { PlacedReplica } from './grid';
import { smallText } from './layout';
import { isRowAbove } from './selection';

interface OffsetRange {
  kind: 'lost' | 'duplicate' | 'reordered' | 'lag' | 'behind';
  words: string;
  /** Offsets; `to` is exclusive. */
  from: number;
  to: number;
}

/** A bracket above the cells, or for `behind` below them. */
export interface SpanScene extends Pick<OffsetRange, 'kind' | 'words'> {
  x: number;
  width: number;
  /** Where its label begins; null if the label does not fit and is shown after the replica's role instead. */
  labelX: number | null;
}

/** Groups records with consecutive offsets into ranges. */
function consecutiveRanges(
  kind: OffsetRange['kind'] & keyof typeof text.span,
  records: Pick<RecordView, 'name' | 'offset'>[],
) {
  const runs: (typeof records)[] = [];
  for (const record of records) {
    const last = runs.at(-1);
    if (last !== undefined && record.offset <= (last.at(-1)?.offset ?? 0) + 1) last.push(record);
    else runs.push([record]);
  }
  return runs.map((run): OffsetRange => {
    const words = text.span[kind]([...new Set(run.map(({ name = '' }) => name))]);
    return { kind, words, from: run[0]?.offset ?? 0, to: (run.at(-1)?.offset ?? 0) + 1 };
  });
}

/** The ranges to mark on a replica: faulty records on the leader, the most lagging consumer, and a follower's missing records. */
function rangesOf({ frame: { board }, partition, replica }: PlacedReplica): OffsetRange[] {
  const { highWatermark, logEndOffset, behind, records } = replica;
  const marked = (kind: RecordView['mark']) => records.filter(({ mark }) => mark === kind);
  const faulty = { lost: partition.lost ?? [], duplicate: marked('duplicate'), reordered: marked('reordered') };
  const lags = consumersOf(board, partition, replica).flatMap(({ node, position }): OffsetRange[] =>
    highWatermark === null || position >= highWatermark || replica.holder !== undefined
      ? []
      : [{ kind: 'lag', words: text.lag(node, highWatermark - position), from: position, to: highWatermark }],
  );
  return [
    ...(['lost', 'duplicate', 'reordered'] as const).flatMap((kind) =>
      replica.named ? consecutiveRanges(kind, faulty[kind]) : [],
    ),
    ...lags.sort((a, b) => a.from - b.from).slice(0, 1),
    ...(behind > 0 && replica.divergesAt === null && replica.role !== 'offline'
      ? [{ kind: 'behind' as const, words: text.behind(behind), from: logEndOffset, to: logEndOffset + behind }]
      : []),
  ];
}

/** Places the brackets of one replica and their labels. `isBelowFree` says that the line below the cells has no note. */
export function spansOf(placed: PlacedReplica, isBelowFree: boolean): SpanScene[] {
  const { frame, em, partition, replica, grid, panel } = placed;
  const size = smallText(em);
  // Labels must end left of the fetch arrows that come down from the rows above.
  const above = partition.replicas.filter(
    ({ broker, role }) => role === 'follower' && isRowAbove(frame.board, broker, replica.broker),
  );
  const edge = Math.min(right(panel) - 4, ...above.map(({ logEndOffset }) => grid.x(logEndOffset) + 0.5 * em));
  const watermarkX = grid.x(replica.highWatermark ?? 0);
  // The x ranges above the cells that are taken, at first only by the high watermark's flag.
  const occupied: [number, number][] = [[watermarkX, watermarkX + 0.27 * grid.cellHeight]];
  // The space below a follower's log may hold an arrow to a leader further down, or the controls of free play.
  const isFreeRightOfLogEnd = !frame.live && isRowAbove(frame.board, partition.leader, replica.broker);
  return rangesOf(placed).map(({ kind, words, from, to }) => {
    const x = grid.x(from);
    const width = Math.max(grid.x(to) - x, kind === 'lost' && to > grid.first ? grid.cellWidth : 0);
    const labelWidth = textWidth(words, size, { bold: true });
    const isFree = (left: number) =>
      left >= panel.x + 4 &&
      (kind === 'behind'
        ? isBelowFree && grid.hasNotes
        : grid.top >= 3.1 * size &&
          left + labelWidth <= edge &&
          occupied.every(([a, b]) => left > b || left + labelWidth < a));
    // Candidates for the label's left edge, best first.
    const places =
      kind === 'behind'
        ? [x - labelWidth - 0.3 * em, ...(isFreeRightOfLogEnd && x + labelWidth < right(panel) ? [x + 2] : [])]
        : [
            x + (width - labelWidth) / 2,
            Math.min(x + width, edge) - labelWidth - 1,
            ...occupied.map(([, end]) => end + 2),
            x - labelWidth - 1,
          ];
    const labelX = places.find(isFree) ?? null;
    if (labelX !== null && kind !== 'behind') occupied.push([labelX - 0.3 * em, labelX + labelWidth + 0.3 * em]);
    return { kind, words, x, width, labelX };
  });
}
