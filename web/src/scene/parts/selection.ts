// Chooses the partitions and brokers that the stage shows, and their order. Internal partitions are those of Kafka's
// own topics, such as `__consumer_offsets`. The caption is the text that explains the picture.

import type { Board, BrokerView, LogExtent, PartitionView } from '../../../types/view';
import { isInternal, partitionId, topicsOf } from '../../model/subjects/partition_name';
import { MAX_STAGE_BROKERS, MAX_STAGE_PARTITIONS } from '../../model/subjects/picture';
import type { Frame } from '../frame';
import { clamp } from '../geometry';
import { byImportance, IMPORTANCE, importanceOfPartition, importanceOfProcess, mostImportant } from '../importance';
import { modeOf } from '../mode';
import { stageOf } from './described';
import type { StagePartition } from './plan';
import { captionHighlights, isLayerDrawn } from './subjects';

/** The brokers, sorted by rack and id. Brokers without a rack come last. */
export const brokersInOrder = ({ brokers }: Board): BrokerView[] => brokers.toSorted(byRack);

function byRack(a: BrokerView, b: BrokerView): number {
  if (a.rack === b.rack) return a.id - b.id;
  if (a.rack === null || b.rack === null) return a.rack === null ? 1 : -1;
  return a.rack < b.rack ? -1 : 1;
}

/**
 * The names of all partitions, internal ones last. The board of a large cluster lacks some, so the timeline supplies
 * them. Topics are in the order in which the run first has them, so that one that is created again keeps its place.
 */
export function allPartitions({ board, timeline, picture }: Frame): readonly string[] {
  const isLargeCluster = board.topics.length > 0;
  const deleted = picture === undefined ? (board.deletedPartitions ?? []) : [];
  const all = isLargeCluster ? timeline.partitions : [...board.partitions.map(({ name }) => name), ...deleted];
  const topics = new Map(topicsOf(timeline).map((topic, index) => [topic, index]));
  const placeOf = (name: string) =>
    Number(isInternal(timeline, name)) * topics.size + (topics.get(partitionId(timeline, name)?.topic ?? '') ?? 0);
  return [...new Set(all)].sort((a, b) => placeOf(a) - placeOf(b));
}

const isDeleted = ({ board }: Frame, name: string): boolean =>
  board.deletedPartitions?.includes(name) === true && !board.partitions.some((partition) => partition.name === name);

/** The names of the partitions to which the reader can send. */
export const userPartitions = (frame: Frame): string[] =>
  allPartitions(frame).filter((name) => !isInternal(frame.timeline, name) && !isDeleted(frame, name));

/**
 * The partition that the send button sends to: the one that the user has picked, or else the first. Free play spreads
 * its records by key until one is picked, and then this is the one that the caption is about.
 */
export function sendPartition(frame: Frame): string | undefined {
  const ordinary = userPartitions(frame);
  const wanted = [frame.openPartition, ...(modeOf(frame).sendsByKey ? frame.focus : [])];
  return wanted.find((name): name is string => name !== null && ordinary.includes(name)) ?? ordinary[0];
}

/** Whether the send button leaves the choice among several partitions to the record's key. */
export function sendsByKey(frame: Frame): boolean {
  const ordinary = userPartitions(frame);
  const topicOf = (name: string) => partitionId(frame.timeline, name)?.topic;
  const topic = topicOf(sendPartition(frame) ?? '');
  const hasChoice = ordinary.filter((name) => topicOf(name) === topic).length > 1;
  return modeOf(frame).sendsByKey && hasChoice && !ordinary.includes(frame.openPartition ?? '');
}

/** A challenge allows only its own moves. */
export const offersSteadySending = ({ lesson }: Frame): boolean => lesson !== 'challenge' && lesson !== 'design';

/** Whether the user has picked a partition, or the caption is about it. */
export const isWanted = (frame: Frame, name: string): boolean => importanceOfPartition(frame, name) >= IMPORTANCE.named;

/**
 * The partitions for the stage, in the order in which they are chosen. Importance decides first: the one that the
 * reader has opened, then those that the caption names, then those in trouble. Ties keep the order of `candidates`:
 *
 * 1. `preferred`: the open partition, the send button's in free play, and those of a `focus` line;
 * 2. `internal`: Kafka's own, if the reader or the caption asks for them. Only the first of these is kept;
 * 3. `busy`: those that have had a record, unless the cluster is too large for lettered columns;
 * 4. the rest in the board's order, starting with the page that has the first preferred one. A page is as many
 *    partitions as the stage has columns.
 */
export function partitionsOnStage(frame: Frame): string[] {
  const { focus, board, timeline } = frame;
  if (frame.picture === 'tape') return board.tapes?.partitions.map(({ partition }) => partition) ?? [];
  const all = allPartitions(frame);
  const ofUser = all.filter((name) => !isInternal(timeline, name));
  const ordinary = ofUser.length === 0 ? all : ofUser;
  // An internal topic that the caption merely names gets a column only beside a single other partition.
  const isAskedFor = (name: string) =>
    ordinary.length > 1 ? name === frame.openPartition || focus.includes(name) : isWanted(frame, name);
  const internal = ofUser.length === 0 ? [] : all.filter((name) => isInternal(timeline, name) && isAskedFor(name));
  const preferred = [frame.openPartition, modeOf(frame).sendsByKey && sendPartition(frame), ...focus].filter(
    (name): name is string => !!name && all.includes(name),
  );
  const first = Math.max(0, ordinary.indexOf(preferred.find((name) => ordinary.includes(name)) ?? ''));
  const pageStart = clamp(first - (first % MAX_STAGE_PARTITIONS), 0, ordinary.length - MAX_STAGE_PARTITIONS);
  const busy = frame.picture === undefined ? stageOf(frame).busyPartitions : [];
  const others = [...busy.filter((name) => ordinary.includes(name)), ...ordinary.slice(pageStart), ...ordinary];
  const candidates = [...new Set([...preferred, ...internal, ...others])];
  const ranked = byImportance(candidates, (name) => importanceOfPartition(frame, name));
  const surplus = ranked.filter((name) => internal.includes(name)).slice(1);
  // The rest of a large cluster is in the overview.
  const count = frame.picture === undefined ? MAX_STAGE_PARTITIONS : 1;
  return ranked.filter((name) => !surplus.includes(name)).slice(0, count);
}

/** The partitions whose records the board must have. Tapes need none. */
export const letteredPartitions = (frame: Frame): string[] =>
  frame.picture === 'tape' ? [] : partitionsOnStage(frame).toSorted();

/** How large a partition's log becomes in the whole run. A recording of an earlier version does not say. */
export const extentOf = ({ timeline }: Frame, name: string): LogExtent | undefined =>
  timeline.extents?.find(({ partition }) => partition === name);

/** Sorts partitions into the order of their columns, from left to right. */
export function inBoardOrder(frame: Frame, partitions: readonly StagePartition[]): StagePartition[] {
  const all = allPartitions(frame);
  return partitions.toSorted((a, b) => all.indexOf(a.name) - all.indexOf(b.name));
}

/** A partition that has nothing but its name. */
const DELETED = {
  ...{ row: null, leader: null, leaderEpoch: 0, partitionEpoch: 0, underMinIsr: false, underReplicated: false },
  ...{ assigned: [], isr: [], elr: [], lastKnownElr: [], replicas: [] },
  ...{ minInsyncReplicas: 0, effectiveMinInsyncReplicas: 0, isDeleted: true },
};

export const partitionViews = (frame: Frame, names: readonly string[]): StagePartition[] =>
  names.flatMap((name) => {
    const id = isDeleted(frame, name) ? partitionId(frame.timeline, name) : undefined;
    if (id) return { ...DELETED, name, topic: id.topic, partition: id.number };
    return frame.board.partitions.find((partition) => partition.name === name) ?? [];
  });

/**
 * A large cluster shows only the brokers of one partition, and those that the caption mentions. Without the layer of
 * followers, only those that lead are left.
 */
export function brokersOnStage(frame: Frame, partitions: readonly PartitionView[]): BrokerView[] {
  const all = brokersInOrder(frame.board);
  if (partitions.length > 0 && !isLayerDrawn(frame, 'followers'))
    return all.filter(({ id }) => partitions.some(({ leader, assigned }) => id === (leader ?? assigned[0])));
  if (frame.picture === 'tape' || (all.length <= MAX_STAGE_BROKERS && frame.picture === undefined)) return all;
  if (partitions[0] === undefined)
    return mostImportant(all, MAX_STAGE_BROKERS, ({ node }) => importanceOfProcess(frame, node));
  const ids = partitions[0].assigned;
  const isPicked = frame.picture !== undefined && frame.openPartition !== null;
  return all.filter(({ id, node }) => ids.includes(id) || (!isPicked && captionHighlights(frame, node)));
}

/**
 * Keeps the brokers that hold one of the partitions, or whose importance is at least `least`. If there is no replica to
 * show, it keeps them all.
 */
export function brokersInUse(frame: Frame, brokers: BrokerView[], partitions: readonly PartitionView[], least: number) {
  const holders = partitions.flatMap(({ assigned }) => assigned);
  const isKept = ({ id, node }: BrokerView) => holders.includes(id) || importanceOfProcess(frame, node) >= least;
  return holders.length === 0 ? brokers : brokers.filter(isKept);
}
