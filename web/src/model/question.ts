// Which partition the side panel is about, and helpers for the questions of Why.

import type { Question } from '../engine/engine';
import type { Board, GroupView, PartitionView } from '../engine/view';
import { isInternal } from './partition_name';
import type { Thing } from './thing';

/** The question behind a group's lag: about a partition that lags, if there is one. */
export function lagQuestion({ name: group, offsets }: GroupView): Question {
  const partition = (offsets.find(({ lag }) => lag !== 0) ?? offsets[0])?.partition;
  return partition === undefined ? { kind: 'rebalance', group } : { kind: 'lag', group, partition };
}

export function sameQuestion(a: Question, b: Question): boolean {
  return JSON.stringify(Object.entries(a).sort()) === JSON.stringify(Object.entries(b).sort());
}

/** The partition that the side panel is about: of the selection, of the opened row, of the caption, the first. */
export function partitionInView(
  board: Board,
  selected: Thing | null,
  openPartition: string | null,
  focus: readonly string[],
): PartitionView | null {
  const wanted = [partitionOfThing(board, selected), openPartition, ...focus];
  for (const name of wanted) {
    const found = board.partitions.find((partition) => partition.name === name);
    if (found !== undefined) return found;
  }
  return board.partitions.find(({ name }) => !isInternal(name)) ?? board.partitions[0] ?? null;
}

function partitionOfThing(board: Board, thing: Thing | null): string | null {
  switch (thing?.kind) {
    case 'record':
    case 'replica':
      return thing.partition;
    case 'partition':
      return thing.name;
    case 'parked':
      return board.parked.find(({ key }) => key === thing.key)?.parts[0]?.partition ?? null;
    default:
      return null;
  }
}
