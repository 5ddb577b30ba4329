// The story lines behind the buttons on the stage in free play. Each does what an operator would have to do with Kafka.

import type { Board, PartitionView } from '../engine/view';
import { CONNECTION_DELAY_MICROS, FREE_PLAY, FREE_PLAY_TOPIC } from './playback/free_play';
import type { Intent } from './store/intent';
import { MAX_STAGE_BROKERS } from './subjects/picture';

/**
 * A number with − and + buttons, and what each sends to the store. `copies` is the label for the replication factor.
 */
export interface Stepper {
  name: 'partitions' | 'copies' | 'minIsr';
  value: number;
  /** Null at the limit. */
  decrease: Intent | null;
  increase: Intent | null;
}

const PARTITION_LIMIT = 12;
const FREE_PLAY_BROKERS = 3;
const act = (...lines: string[]): Intent => ({ kind: 'act', line: lines.join('\n') });
/** Gives a connection, or all those of a broker, the delay that free play has everywhere. */
const delayLine = (connection: string) => `slow ${connection} by=${CONNECTION_DELAY_MICROS}us`;
/** The replicas that a partition will have once its reassignment is over. */
const targetReplicas = ({ replicas }: PartitionView) =>
  replicas.flatMap(({ broker, removing }) => (removing ? [] : broker));

/** The steppers for a topic's partitions, replication factor and min.insync.replicas. */
export function topicSteppers(board: Board, topic: string): Stepper[] {
  const partitions = board.partitions.filter((partition) => partition.topic === topic);
  const lastPartition = partitions.at(-1);
  // A board lists `topics` only if the cluster is too large to include every partition. Such a cluster gets no
  // steppers.
  if (lastPartition === undefined || board.topics.length > 0) return [];
  const [first, ...rest] = targetReplicas(lastPartition);
  const replicaCount = rest.length + 1;
  // Kafka never asks for more replicas in sync than there are.
  const minIsr = Math.min(replicaCount, lastPartition.minInsyncReplicas);
  const setMinIsr = (count: number) => act(`config topic ${topic} min.insync.replicas=${count}`);
  const partitionCount = partitions.length;
  // The new partition's replicas are rotated by one, so that another broker leads it.
  const addPartition = act(`create-partitions ${topic} ${partitionCount + 1} assignment=${[...rest, first]}`);
  const removePartition = topic === FREE_PLAY_TOPIC ? restartWith(partitions.slice(0, -1)) : null;
  const removeReplica = act(reassignLine(partitions, (partition) => shortenedAssignment(partition, replicaCount - 1)));
  return [
    stepper('partitions', partitionCount, PARTITION_LIMIT, removePartition, addPartition),
    stepper('copies', replicaCount, MAX_STAGE_BROKERS, removeReplica, addReplica(board, partitions, replicaCount + 1)),
    stepper('minIsr', minIsr, replicaCount, setMinIsr(minIsr - 1), setMinIsr(minIsr + 1)),
  ];
}

function stepper(name: Stepper['name'], value: number, max: number, less: Intent | null, more: Intent): Stepper {
  return { name, value, decrease: value > 1 ? less : null, increase: value < max ? more : null };
}

function reassignLine(partitions: PartitionView[], replicasOf: (partition: PartitionView) => number[]): string {
  return `reassign plan ${partitions.map((partition) => `${partition.name}=${replicasOf(partition)}`).join(' ')}`;
}

/**
 * Shortens the assignment to `replicaCount` replicas, in their old order. It prefers to keep the leader, then the
 * replicas in sync.
 */
function shortenedAssignment(partition: PartitionView, replicaCount: number): number[] {
  const keepPriority = (id: number) => Number(id === partition.leader) + Number(partition.isr.includes(id));
  const byPriority = targetReplicas(partition).sort((a, b) => keepPriority(b) - keepPriority(a));
  return targetReplicas(partition).filter((id) => byPriority.indexOf(id) < replicaCount);
}

/** A broker holds at most one replica of a partition, so more replicas than brokers need another broker. */
function addReplica({ brokers }: Board, partitions: PartitionView[], replicaCount: number): Intent {
  const ids = brokers.map(({ id }) => id);
  const newId = Math.max(...ids) + 1;
  const delays = ids.map((id) => delayLine(`b${newId}-b${id}`));
  const addBroker = [`add-broker b${newId}`, ...delays, `run until b${newId} state=running`];
  const candidates = (partition: PartitionView) => [...new Set([...targetReplicas(partition), ...ids, newId])];
  const reassignment = reassignLine(partitions, (partition) => candidates(partition).slice(0, replicaCount));
  return replicaCount > ids.length ? act(...addBroker, reassignment) : act(reassignment);
}

/**
 * Kafka cannot remove a partition, so free play starts again with the remaining ones. This edits free play's story
 * text.
 */
function restartWith(partitions: PartitionView[]): Intent {
  const brokers = Math.max(FREE_PLAY_BROKERS, ...partitions.flatMap(targetReplicas));
  const topicOptions =
    `assignment=${partitions.map(targetReplicas).join('/')} ` +
    `min.insync.replicas=${partitions[0]?.minInsyncReplicas}`;
  const addedIds = Array.from({ length: brokers - FREE_PLAY_BROKERS }, (_, index) => FREE_PLAY_BROKERS + 1 + index);
  const delays = addedIds.map((id) => `${delayLine(`b${id}`)}\n`);
  const text = FREE_PLAY.replace('brokers=3', `brokers=${brokers}`)
    .replace('assignment=1,2,3 min.insync.replicas=2', topicOptions)
    .replaceAll('value=order', 'value=order partition=0')
    .replace('slow producer ', `${delays.join('')}$&`)
    .replace(WELCOME_CAPTION, RESTARTED_CAPTION);
  return { kind: 'free-play', text };
}

const WELCOME_CAPTION = '"Kafka keeps three copies of this log." "Send a record, then crash the leader."';
const RESTARTED_CAPTION =
  '"Kafka cannot remove a partition, so the run has started again." ' +
  '"In a real cluster you would create a new topic and copy the records."';

/** The lines for a connection such as b3-b1. Healing also ends free play's own delay, which is then set again. */
export const connectionLines = (connection: string) => ({
  slow: `slow ${connection} by=1s`,
  cut: `cut ${connection}`,
  heal: `heal ${connection}\n${delayLine(connection)}`,
});
