// Decides what is drawn besides the stage: the overview, a grid of all partitions for large clusters,
// and the stage's extension, a separate download for the less common features.

import type { Board } from '../../engine/view';
import type { State } from '../store/state';
import { isInternal } from './partition_name';

export const MAX_STAGE_PARTITIONS = 3;
export const MAX_STAGE_BROKERS = 8;
/** The limit for all partitions, including those of Kafka's internal topics, which `MAX_STAGE_PARTITIONS` ignores. */
const MAX_ALL_PARTITIONS = 15;

/** `overview` is the user's choice, or null if there is none yet. */
export function hasOverview({ overview, shownRun }: State): boolean {
  if (shownRun === null) return false;
  // The time line knows the partitions that a story creates later, so the picture does not change midway.
  const { partitions } = shownRun.timeline;
  const userPartitions = partitions.filter((name) => !isInternal(name));
  const hasManyPartitions = userPartitions.length > MAX_STAGE_PARTITIONS || partitions.length > MAX_ALL_PARTITIONS;
  return overview ?? (hasManyPartitions || shownRun.board.brokers.length > MAX_STAGE_BROKERS);
}

/**
 * Whether the overview's switch is offered: if the user has used it, or the overview could show more than the stage
 * does.
 */
export function offersOverview(state: State): boolean {
  const partitionCount = state.shownRun?.timeline.partitions.length ?? 0;
  return state.overview !== null || hasOverview(state) || partitionCount > MAX_STAGE_PARTITIONS;
}

/**
 * Whether the board has something that only the stage's separately loaded extension draws, such as a quorum, groups or
 * transactions. The engine sets fields only when they apply: a client's `state` while it is not running, a record's
 * `nature` in a transaction.
 */
export function needsExtension({ quorum, groups, producers, consumers, partitions }: Board): boolean {
  if (quorum !== undefined || groups !== undefined) return true;
  if (producers.some(({ transaction, state }) => transaction ?? state)) return true;
  if (consumers.some(({ isolation, state }) => state ?? isolation === 'read_committed')) return true;
  return partitions.some(({ replicas }) => replicas.some(({ records }) => records.some(({ nature }) => nature)));
}
