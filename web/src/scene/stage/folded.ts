// Partitions whose logs do not fit, as on a phone. Each gets a slim column of tiles to the right of the logs.

import type { BrokerView, PartitionView } from '../../engine/view';
import { boardText } from '../../text/board';
import type { Rect } from '../geometry';
import { type TileScene, tileOf } from '../tile';

export interface FoldedScene {
  tile: TileScene;
  rect: Rect;
  /** A column has no heading, so each tile says which partition it is. */
  name: string;
}

/** The tiles in one broker's row. `topic` is that of the log beside them. */
export function foldedIn(
  { id }: BrokerView,
  partitions: readonly PartitionView[],
  places: readonly Rect[],
  topic: string | undefined,
): FoldedScene[] {
  return partitions.flatMap((partition, column) => {
    const replica = partition.replicas.find(({ broker }) => broker === id);
    if (replica === undefined) return [];
    const name = boardText.foldedName(partition.topic === topic ? null : partition.topic, partition.partition);
    return { tile: tileOf(partition, replica), rect: places[column] as Rect, name };
  });
}
