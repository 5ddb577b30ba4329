// Partitions whose logs do not fit, as on a phone. Each gets a slim column of tiles to the right of the logs.

import type { BrokerView, PartitionView } from '../../engine/view';
import { boardText } from '../../text/board';
import type { Rect } from '../geometry';
import { type TileScene, tileOf } from '../tile';

export interface FoldedScene {
  tile: TileScene;
  rect: Rect;
  /** The partition's name, because the column has no heading; then the role's symbol and the log end offset. */
  lines: string[];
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
    const tile = tileOf(partition, replica);
    return {
      tile,
      rect: places[column] as Rect,
      lines: [name, tile.role === 'follower' ? '' : tile.sign, `${tile.end}`],
    };
  });
}
