// When a loss is not shown: while a lesson's open question would be answered by it, and in free play once it is past.

import type { DescribedBoard } from '../../../types/explain';
import type { PartitionView } from '../../../types/view';
import type { Frame } from '../frame';
import { modeOf } from '../mode';

/** The engine knows that a record is lost long before the run shows it. This returns the board without its losses. */
export function withoutLosses({ tallyWithoutForecasts, ...board }: DescribedBoard): DescribedBoard {
  const partitions = board.partitions.map((partition) => ({ ...partition, lost: [] }));
  return { ...board, partitions, ...(tallyWithoutForecasts && { tally: tallyWithoutForecasts }) };
}

/** Once no log has a lost record, free play leaves it to the producer's card and the tally. */
export const isPastLoss = (frame: Frame, partitions: readonly PartitionView[], name: string): boolean =>
  modeOf(frame).outlivesLosses &&
  !partitions.some(({ replicas }) => replicas.some(({ records }) => records.some((it) => it.name === name)));
