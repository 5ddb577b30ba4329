// Which picture shows the cluster: the stage while it has room for everything, otherwise the board, unless the person has chosen.

import type { Board } from '../engine/view';
import { isInternal } from './partition_name';
import type { State } from './state';

export type Picture = 'stage' | 'board';

export const MOST_PARTITIONS = 3;
export const MOST_BROKERS = 8;

export function pictureOf({ picture, shown }: State): Picture {
  if (picture !== null || shown === null) return picture ?? 'stage';
  // The time line knows the partitions that a story creates later, so the picture does not change midway.
  const fits = hasFewPartitions(shown.timeline.partitions) && shown.board.brokers.length <= MOST_BROKERS;
  return fits || shown.live ? 'stage' : 'board';
}

export const otherPicture = (state: State): Picture => (pictureOf(state) === 'stage' ? 'board' : 'stage');

/** The partitions that groups and transactions use do not count, unless they are many, as in a pasted internal topic. */
function hasFewPartitions(names: readonly string[]): boolean {
  return names.length <= 5 * MOST_PARTITIONS && names.filter((name) => !isInternal(name)).length <= MOST_PARTITIONS;
}

/** Whether the board has something that the first picture's script does not draw. */
export function needsExtension({ quorum, groups, producers, consumers, partitions }: Board): boolean {
  return (
    (quorum ?? groups) !== undefined ||
    producers.some(({ transaction, state }) => transaction ?? state) ||
    consumers.some(({ isolation, state }) => state ?? isolation === 'read_committed') ||
    partitions.some(({ replicas }) => replicas.some(({ records }) => records.some(({ nature }) => nature)))
  );
}
