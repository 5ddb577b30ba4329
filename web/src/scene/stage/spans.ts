// Labelled stretches of a log: lost, duplicated and reordered records, and the distances of consumers and followers.

import type { RecordView } from '../../engine/view';
import { stageText as text } from '../../text/stage';
import type { Frame } from '../frame';
import { right } from '../geometry';
import { lengthOf } from '../length';
import { readersOf } from '../replica';
import { smallText } from './layout';
import type { Placed } from './replica';
import { standsAbove } from './selection';

interface Stretch {
  kind: 'lost' | 'duplicate' | 'reordered' | 'lag' | 'behind';
  words: string;
  /** Offsets; `to` is exclusive. */
  from: number;
  to: number;
}

/** A bracket above the cells, or for `behind` below them. */
export interface SpanScene extends Pick<Stretch, 'kind' | 'words'> {
  x: number;
  width: number;
  /** Where its words begin; null if they have no room and join the replica's role. */
  labelX: number | null;
}

/** Neighbouring records as one stretch each. */
function runsOf(kind: Stretch['kind'] & keyof typeof text.span, records: Pick<RecordView, 'name' | 'offset'>[]) {
  const runs: (typeof records)[] = [];
  for (const record of records) {
    const last = runs.at(-1);
    if (last !== undefined && record.offset <= (last.at(-1)?.offset ?? 0) + 1) last.push(record);
    else runs.push([record]);
  }
  return runs.map((run): Stretch => {
    const words = text.span[kind]([...new Set(run.map(({ name = '' }) => name))]);
    return { kind, words, from: run[0]?.offset ?? 0, to: (run.at(-1)?.offset ?? 0) + 1 };
  });
}

function stretchesOf({ board }: Frame, { partition, replica }: Placed): Stretch[] {
  const { highWatermark, logEndOffset, behind, records } = replica;
  const marked = (kind: 'duplicate' | 'reordered') =>
    runsOf(
      kind,
      records.filter(({ mark }) => mark === kind),
    );
  const lags = readersOf(board, partition, replica).flatMap(({ node, position }): Stretch[] =>
    position === null || highWatermark === null || position >= highWatermark || replica.holder !== undefined
      ? []
      : [{ kind: 'lag', words: text.lag(node, highWatermark - position), from: position, to: highWatermark }],
  );
  return [
    ...(replica.named ? [...runsOf('lost', partition.lost ?? []), ...marked('duplicate'), ...marked('reordered')] : []),
    ...lags.sort((a, b) => a.from - b.from).slice(0, 1),
    ...(behind > 0 && replica.divergesAt === null && replica.role !== 'offline'
      ? [{ kind: 'behind' as const, words: text.behind(behind), from: logEndOffset, to: logEndOffset + behind }]
      : []),
  ];
}

/** `isBelowFree`: the line below the cells has no note. */
export function spansOf(frame: Frame, placed: Placed, isBelowFree: boolean, em: number): SpanScene[] {
  const { partition, replica, grid, panel } = placed;
  const size = smallText(em);
  // The arrows of the rows above come down into the columns that they ask for.
  const above = partition.replicas.filter(
    ({ broker, role }) => role === 'follower' && standsAbove(frame.board, broker, replica.broker),
  );
  const edge = Math.min(right(panel) - 4, ...above.map(({ logEndOffset }) => grid.x(logEndOffset) + 0.5 * em));
  const flag = grid.x(replica.highWatermark ?? 0);
  const taken: [number, number][] = [[flag, flag + 0.27 * grid.cellHeight]];
  // Below its log a follower may have an arrow to a leader further down, or the controls of free play.
  const isOpenBelow = !frame.live && standsAbove(frame.board, partition.leader, replica.broker);
  return stretchesOf(frame, placed).map(({ kind, words, from, to }) => {
    const x = grid.x(from);
    const width = Math.max(grid.x(to) - x, kind === 'lost' && to > grid.first ? grid.cellWidth : 0);
    const length = lengthOf(words, size, { bold: true });
    const isFree = (left: number) =>
      left >= panel.x + 4 &&
      (kind === 'behind'
        ? isBelowFree && grid.hasNotes
        : grid.top >= 3.1 * size && left + length <= edge && taken.every(([a, b]) => left > b || left + length < a));
    const places =
      kind === 'behind'
        ? [x - length - 0.3 * em, ...(isOpenBelow && x + length < right(panel) ? [x + 2] : [])]
        : [
            x + (width - length) / 2,
            Math.min(x + width, edge) - length - 1,
            ...taken.map(([, end]) => end + 2),
            x - length - 1,
          ];
    const labelX = places.find(isFree) ?? null;
    if (labelX !== null && kind !== 'behind') taken.push([labelX - 0.3 * em, labelX + length + 0.3 * em]);
    return { kind, words, x, width, labelX };
  });
}
