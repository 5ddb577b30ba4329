// Which parts the picture of the cluster has: the stage always, and the overview above it when the stage cannot show everything.

import type { Board } from '../engine/view';
import { isInternal } from './partition_name';
import type { State } from './state';

export const MAX_STAGE_PARTITIONS = 3;
export const MAX_STAGE_BROKERS = 8;

export function hasOverview({ overview, shown }: State): boolean {
  if (shown === null) return false;
  // The time line knows the partitions that a story creates later, so the picture does not change midway.
  const fits = hasFewPartitions(shown.timeline.partitions) && shown.board.brokers.length <= MAX_STAGE_BROKERS;
  return overview ?? !fits;
}

/** Whether the overview could show more than the stage does. */
export const offersOverview = (state: State): boolean =>
  state.overview !== null || hasOverview(state) || (state.shown?.timeline.partitions.length ?? 0) > MAX_STAGE_PARTITIONS;

/** Partitions of Kafka's internal topics count only towards a second, five times higher limit. */
function hasFewPartitions(names: readonly string[]): boolean {
  return names.length <= 5 * MAX_STAGE_PARTITIONS && names.filter((name) => !isInternal(name)).length <= MAX_STAGE_PARTITIONS;
}

/** Whether the board has something that only the stage's separately loaded extension draws, such as a quorum or groups. */
export function needsExtension({ quorum, groups, producers, consumers, partitions }: Board): boolean {
  return (
    (quorum ?? groups) !== undefined ||
    producers.some(({ transaction, state }) => transaction ?? state) ||
    consumers.some(({ isolation, state }) => state ?? isolation === 'read_committed') ||
    partitions.some(({ replicas }) => replicas.some(({ records }) => records.some(({ nature }) => nature)))
  );
}
