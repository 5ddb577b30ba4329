// Finds the partition that the side panel is about.
// An `Entity` is anything that the user can select. A `parked` one is a request that waits in a broker's purgatory.

import type { Board, PartitionView } from '../../../types/view';
import type { Entity } from './entity';

/**
 * The partition that the side panel is about: that of the selection, else the one that the user opened, else the
 * caption's (`focus`), else the first.
 */
export function partitionInView(
  board: Board,
  selected: Entity | null,
  openPartition: string | null,
  focus: readonly string[],
): PartitionView | null {
  const candidates = [partitionOfEntity(board, selected), openPartition, ...focus];
  const [found] = candidates.flatMap((name) => board.partitions.find((partition) => partition.name === name) ?? []);
  return found ?? board.partitions.find(({ isInternal }) => !isInternal) ?? board.partitions[0] ?? null;
}

function partitionOfEntity(board: Board, entity: Entity | null): string | null {
  if (entity?.kind === 'parked') return board.parked.find(({ key }) => key === entity.key)?.parts[0]?.partition ?? null;
  if (entity?.kind === 'partition') return entity.name;
  return entity !== null && 'partition' in entity ? entity.partition : null;
}
