// Chooses the partitions and brokers that the stage shows, and their order. Internal partitions are those of Kafka's
// own topics, such as `__consumer_offsets`. The caption is the text that explains the picture.

import type { Board, BrokerView, PartitionView } from '../../engine/view';
import { isInternal } from '../../model/subjects/partition_name';
import { MAX_STAGE_BROKERS, MAX_STAGE_PARTITIONS } from '../../model/subjects/picture';
import type { Frame } from '../frame';
import { clamp } from '../geometry';
import { isHighlighted } from './subjects';

/** The brokers, sorted by rack and id. Brokers without a rack come last. */
export const brokersInOrder = ({ brokers }: Board): BrokerView[] => brokers.toSorted(byRack);

/** Whether the row of broker `id` is above that of `otherId`. True if either broker does not exist. */
export function isRowAbove({ brokers }: Board, id: number | null, otherId: number): boolean {
  const [upper, lower] = [id, otherId].map((wanted) => brokers.find((broker) => broker.id === wanted));
  return upper === undefined || lower === undefined || byRack(upper, lower) < 0;
}

function byRack(a: BrokerView, b: BrokerView): number {
  if (a.rack === b.rack) return a.id - b.id;
  if (a.rack === null || b.rack === null) return a.rack === null ? 1 : -1;
  return a.rack < b.rack ? -1 : 1;
}

/**
 * The names of all partitions, internal ones last. The board of a large cluster lacks some, so the time line supplies
 * them.
 */
export function allPartitions({ board, timeline: { partitions } }: Frame): readonly string[] {
  const isLargeCluster = board.topics.length > 0;
  const all = isLargeCluster ? partitions : board.partitions.map(({ name }) => name);
  return all.some(isInternal) ? [...all.filter((name) => !isInternal(name)), ...all.filter(isInternal)] : all;
}

/**
 * Up to `count` partitions: those that the user picked or the caption mentions (`frame.focus`), and their neighbours.
 * An internal partition is shown only if picked or mentioned, in the last column.
 */
export function partitionsOnStage(frame: Frame, count = MAX_STAGE_PARTITIONS): string[] {
  const all = allPartitions(frame);
  const picked = all.filter((name) => name === frame.openPartition);
  // With only one column, the user's pick wins even over an internal topic that the caption mentions.
  const wanted = picked.length === count ? picked : [...picked, ...frame.focus.filter((name) => all.includes(name))];
  const ordinary = all.every(isInternal) ? all : all.filter((name) => !isInternal(name));
  const internal = wanted.filter((name) => !ordinary.includes(name)).slice(0, 1);
  const ordinaryCount = count - internal.length;
  if (ordinaryCount === 0) return internal;
  const wantedIndexes = wanted.map((name) => ordinary.indexOf(name)).filter((index) => index >= 0);
  // Neighbours fill the remaining columns. They come from the page (group of `ordinaryCount`) with the first wanted
  // partition.
  const [firstWanted = 0] = wantedIndexes;
  const pageStart = clamp(firstWanted - (firstWanted % ordinaryCount), 0, ordinary.length - ordinaryCount);
  const neighbours = Array.from({ length: ordinaryCount }, (_, column) => pageStart + column);
  const chosen = [...new Set([...wantedIndexes, ...neighbours])].slice(0, ordinaryCount).sort((a, b) => a - b);
  return [...chosen.flatMap((index) => ordinary[index] ?? []), ...internal];
}

export const partitionViews = ({ board }: Frame, names: readonly string[]): PartitionView[] =>
  names.flatMap((wanted) => board.partitions.find(({ name }) => name === wanted) ?? []);

/** A large cluster shows only the brokers of one partition, and those that the caption mentions. */
export function brokersOnStage(frame: Frame): BrokerView[] {
  const all = brokersInOrder(frame.board);
  if (all.length <= MAX_STAGE_BROKERS) return all;
  const [partition] = partitionViews(frame, partitionsOnStage(frame, 1));
  const ids = partition?.replicas.map(({ broker }) => broker) ?? all.slice(0, MAX_STAGE_BROKERS).map(({ id }) => id);
  return all.filter(({ id, node }) => ids.includes(id) || isHighlighted(frame, node));
}
