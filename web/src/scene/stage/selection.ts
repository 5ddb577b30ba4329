// Chooses the partitions and brokers that the stage shows, and their order.

import type { Board, BrokerView, PartitionView } from '../../engine/view';
import { isInternal } from '../../model/partition_name';
import { MAX_BROKERS, MAX_PARTITIONS } from '../../model/picture';
import type { Frame } from '../frame';
import { isHighlighted } from './subjects';

/** Sorted by rack and id. Brokers without a rack come last. */
export const brokersInOrder = ({ brokers }: Board): BrokerView[] => brokers.toSorted(byRack);

/** Whether one broker's row is above another's. */
export function isRowAbove({ brokers }: Board, id: number | null, otherId: number): boolean {
  const [one, other] = [id, otherId].map((wanted) => brokers.find((broker) => broker.id === wanted));
  return one === undefined || other === undefined || byRack(one, other) < 0;
}

function byRack(a: BrokerView, b: BrokerView): number {
  if (a.rack === b.rack) return a.id - b.id;
  if (a.rack === null || b.rack === null) return a.rack === null ? 1 : -1;
  return a.rack < b.rack ? -1 : 1;
}

/** The names of all partitions, internal ones last. A paginated board lacks some, so the time line supplies them. */
export function allPartitions({ board, timeline: { partitions } }: Frame): readonly string[] {
  const all = board.topics.length === 0 ? board.partitions.map(({ name }) => name) : partitions;
  return all.some(isInternal) ? [...all.filter((name) => !isInternal(name)), ...all.filter(isInternal)] : all;
}

/**
 * Up to `count` partitions: those that the user picked or the caption mentions, and their neighbours. A partition of an internal
 * topic is shown only if picked or mentioned, in the last column.
 */
export function partitionsOnStage(frame: Frame, count = MAX_PARTITIONS): string[] {
  const all = allPartitions(frame);
  const picked = all.filter((name) => name === frame.openPartition);
  // With only one column, the user's pick wins even over an internal topic that the caption mentions.
  const wanted = picked.length === count ? picked : [...picked, ...frame.focus.filter((name) => all.includes(name))];
  const ordinary = all.every(isInternal) ? all : all.filter((name) => !isInternal(name));
  const internal = wanted.filter((name) => !ordinary.includes(name)).slice(0, 1);
  const columns = count - internal.length;
  if (columns === 0) return internal;
  const indexes = wanted.map((name) => ordinary.indexOf(name)).filter((index) => index >= 0);
  const [firstWanted = 0] = indexes;
  const pageStart = firstWanted - (firstWanted % columns);
  const first = Math.max(0, Math.min(pageStart, ordinary.length - columns));
  const neighbours = Array.from({ length: columns }, (_, column) => first + column);
  const chosen = [...new Set([...indexes, ...neighbours])].slice(0, columns).sort((a, b) => a - b);
  return [...chosen.flatMap((one) => ordinary[one] ?? []), ...internal];
}

/** Up to `count` partitions besides `shown` that a wider stage would show. They are drawn folded, as slim columns. */
export function foldedPartitions(frame: Frame, shown: readonly string[], count: number): string[] {
  if (count === 0) return [];
  return partitionsOnStage(frame)
    .filter((name) => !shown.includes(name))
    .slice(0, count);
}

export const viewsOf = ({ board }: Frame, names: readonly string[]): PartitionView[] =>
  names.flatMap((wanted) => board.partitions.find(({ name }) => name === wanted) ?? []);

/**
 * The brokers to show and the number of partitions. A large cluster shows one partition, with its brokers and those that the
 * caption mentions.
 */
export function brokersOnStage(frame: Frame): { brokers: BrokerView[]; partitions: number } {
  const all = brokersInOrder(frame.board);
  if (all.length <= MAX_BROKERS) return { brokers: all, partitions: partitionsOnStage(frame).length };
  const [partition] = viewsOf(frame, partitionsOnStage(frame, 1));
  const holders = partition?.replicas.map(({ broker }) => broker) ?? all.slice(0, MAX_BROKERS).map(({ id }) => id);
  return { brokers: all.filter(({ id, node }) => holders.includes(id) || isHighlighted(frame, node)), partitions: 1 };
}
