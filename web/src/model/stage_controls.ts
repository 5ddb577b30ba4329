// The story lines behind the controls of free play. Each does what an operator would have to do with Kafka.

import type { Board, PartitionView } from '../engine/view';
import { FREE_PLAY, FREE_PLAY_TOPIC, LINK_DELAY } from './free_play';
import type { Intent } from './intent';
import { MAX_STAGE_BROKERS } from './picture';

/** A number with − and + buttons. `less` and `more` are the intents that they send. */
export interface Stepper {
  name: 'partitions' | 'copies' | 'minIsr';
  value: number;
  /** Null at the limit. */
  decrease: Intent | null;
  increase: Intent | null;
}

const PARTITION_LIMIT = 12;
const act = (...lines: string[]): Intent => ({ kind: 'act', line: lines.join('\n') });
/** The replicas that a partition will have once its reassignment is over. */
const targetReplicas = ({ replicas }: PartitionView) =>
  replicas.flatMap(({ broker, removing }) => (removing ? [] : broker));

/** The − and + controls for a topic's partitions, copies and min.insync.replicas, with the intent that each button sends. */
export function topicSteppers(board: Board, topic: string): Stepper[] {
  const all = board.partitions.filter((one) => one.topic === topic);
  const last = all.at(-1);
  // Only a large board lists `topics`. It has only some of the partitions, so it gets no steppers.
  if (last === undefined || board.topics.length > 0) return [];
  const [first, ...rest] = targetReplicas(last);
  const copies = rest.length + 1;
  // Kafka never asks for more replicas in sync than there are.
  const minIsr = Math.min(copies, last.minInsyncReplicas);
  const setMinIsr = (count: number) => act(`config topic ${topic} min.insync.replicas=${count}`);
  const add = act(`create-partitions ${topic} ${all.length + 1} assignment=${[...rest, first]}`);
  return [
    {
      name: 'partitions',
      value: all.length,
      decrease:
        all.length > 1 && topic === FREE_PLAY_TOPIC ? { kind: 'free-play', text: restartWith(all.slice(0, -1)) } : null,
      increase: all.length < PARTITION_LIMIT ? add : null,
    },
    {
      name: 'copies',
      value: copies,
      decrease: copies > 1 ? reassign(all, (one) => withoutFollower(one, copies - 1)) : null,
      increase: copies < MAX_STAGE_BROKERS ? addCopy(board, all, copies + 1) : null,
    },
    {
      name: 'minIsr',
      value: minIsr,
      decrease: minIsr > 1 ? setMinIsr(minIsr - 1) : null,
      increase: minIsr < copies ? setMinIsr(minIsr + 1) : null,
    },
  ];
}

function reassign(all: PartitionView[], replicas: (one: PartitionView) => number[], before: string[] = []): Intent {
  return act(...before, `reassign plan ${all.map((one) => `${one.name}=${replicas(one)}`).join(' ')}`);
}

/** Keeps the leader, then the replicas in sync, each in its place in the assignment. */
function withoutFollower(partition: PartitionView, copies: number): number[] {
  const keepPriority = (id: number) => Number(id === partition.leader) + Number(partition.isr.includes(id));
  const kept = targetReplicas(partition).sort((a, b) => keepPriority(b) - keepPriority(a));
  return targetReplicas(partition).filter((id) => kept.indexOf(id) < copies);
}

/** A broker holds at most one copy of a partition, so more copies than brokers need another broker. */
function addCopy({ brokers }: Board, all: PartitionView[], copies: number): Intent {
  const ids = brokers.map(({ id }) => id);
  const added = Math.max(...ids) + 1;
  const setUp = [
    `add-broker b${added}`,
    ...ids.map((id) => `slow b${added}-b${id} by=${LINK_DELAY}us`),
    `run until b${added} state=running`,
  ];
  const replicas = (one: PartitionView) => [...new Set([...targetReplicas(one), ...ids, added])].slice(0, copies);
  return reassign(all, replicas, copies > ids.length ? setUp : []);
}

/** Kafka cannot remove a partition, so free play starts again with the remaining ones. */
function restartWith(all: PartitionView[]): string {
  const brokers = Math.max(3, ...all.flatMap(targetReplicas));
  const topic = `assignment=${all.map(targetReplicas).join('/')} min.insync.replicas=${all[0]?.minInsyncReplicas}`;
  const slowed = Array.from({ length: brokers - 3 }, (_, index) => `slow b${index + 4} by=${LINK_DELAY}us\n`);
  return FREE_PLAY.replace('brokers=3', `brokers=${brokers}`)
    .replace('assignment=1,2,3 min.insync.replicas=2', topic)
    .replaceAll('value=order', 'value=order partition=0')
    .replace('slow producer ', `${slowed.join('')}$&`)
    .replace(WELCOME_CAPTION, RESTARTED_CAPTION);
}

const WELCOME_CAPTION = '"Kafka keeps three copies of this log." "Send a record, then crash the leader."';
const RESTARTED_CAPTION =
  '"Kafka cannot remove a partition, so the run has started again." "In a real cluster you would create a new topic and copy the records."';

/** `link` is a connection such as b3-b1. Healing also ends free play's own delay, which is then set again. */
export const connectionLines = (link: string) => ({
  slow: `slow ${link} by=1s`,
  cut: `cut ${link}`,
  heal: `heal ${link}\nslow ${link} by=${LINK_DELAY}us`,
});
