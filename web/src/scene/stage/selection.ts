// Which partitions and brokers stand on the stage, and in which order.

import type { Board, BrokerView, PartitionView } from '../../engine/view';
import { isInternal } from '../../model/partition_name';
import { MOST_BROKERS, MOST_PARTITIONS } from '../../model/picture';
import type { Frame } from '../frame';
import { isLit } from './subjects';

/** The brokers of a rack stand together, and those without a rack come last. */
export const brokersInOrder = ({ brokers }: Board): BrokerView[] => brokers.toSorted(byRack);

/** Whether one broker's row is above another's. */
export function standsAbove({ brokers }: Board, id: number | null, otherId: number): boolean {
  const [one, other] = [id, otherId].map((wanted) => brokers.find((broker) => broker.id === wanted));
  return one === undefined || other === undefined || byRack(one, other) < 0;
}

function byRack(a: BrokerView, b: BrokerView): number {
  if (a.rack === b.rack) return a.id - b.id;
  if (a.rack === null || b.rack === null) return a.rack === null ? 1 : -1;
  return a.rack < b.rack ? -1 : 1;
}

/** A large cluster's board has only the partitions that were asked for; the time line names all. Internal ones come last. */
export function allPartitions({ board, timeline: { partitions } }: Frame): readonly string[] {
  const all = board.topics.length === 0 ? board.partitions.map(({ name }) => name) : partitions;
  return all.some(isInternal) ? [...all.filter((name) => !isInternal(name)), ...all.filter(isInternal)] : all;
}

/**
 * Up to `count` partitions: those that the person or the caption has turned to, and their neighbours. A partition of an internal
 * topic comes only when it is turned to, and takes the last column.
 */
export function partitionsOnStage(frame: Frame, count = MOST_PARTITIONS): string[] {
  const all = allPartitions(frame);
  const picked = all.filter((name) => name === frame.openPartition);
  // A single column goes to the person's pick, also if the caption speaks of an internal topic.
  const wanted = picked.length === count ? picked : [...picked, ...frame.focus.filter((name) => all.includes(name))];
  const own = all.every(isInternal) ? all : all.filter((name) => !isInternal(name));
  const internal = wanted.filter((name) => !own.includes(name)).slice(0, 1);
  const columns = count - internal.length;
  if (columns === 0) return internal;
  const indexes = wanted.map((name) => own.indexOf(name)).filter((index) => index >= 0);
  const [index = 0] = indexes;
  const first = Math.max(0, Math.min(index - (index % columns), own.length - columns));
  const neighbours = Array.from({ length: columns }, (_, column) => first + column);
  const chosen = [...new Set([...indexes, ...neighbours])].slice(0, columns).sort((a, b) => a - b);
  return [...chosen.flatMap((one) => own[one] ?? []), ...internal];
}

/** The partitions that would be on the stage if it had room for more columns than `shown`. */
export function foldedPartitions(frame: Frame, shown: readonly string[], count: number): string[] {
  if (count === 0) return [];
  return partitionsOnStage(frame)
    .filter((name) => !shown.includes(name))
    .slice(0, count);
}

export const viewsOf = ({ board }: Frame, names: readonly string[]): PartitionView[] =>
  names.flatMap((wanted) => board.partitions.find(({ name }) => name === wanted) ?? []);

/** All brokers. A larger cluster is folded to one partition, the brokers that hold it, and those that the caption speaks of. */
export function brokersOnStage(frame: Frame): { brokers: BrokerView[]; partitions: number } {
  const all = brokersInOrder(frame.board);
  if (all.length <= MOST_BROKERS) return { brokers: all, partitions: partitionsOnStage(frame).length };
  const [partition] = viewsOf(frame, partitionsOnStage(frame, 1));
  const holders = partition?.replicas.map(({ broker }) => broker) ?? all.slice(0, MOST_BROKERS).map(({ id }) => id);
  return { brokers: all.filter(({ id, node }) => holders.includes(id) || isLit(frame, node)), partitions: 1 };
}
