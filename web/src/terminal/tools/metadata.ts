// What tools look up before they act: which topics and partitions there are. All of it is read from the engine's output.

import { quoted } from '../../text/story_line';
import { notes } from '../../text/terminal';
import { type Cluster, succeeded } from '../cluster';
import { type Context, splitLines } from '../command';
import { JavaException } from './java';

export interface TopicPartition {
  topic: string;
  partition: number;
}

export interface DescribedPartition extends TopicPartition {
  /** The story's name of the broker that leads, if one does. */
  ledBy: string | undefined;
  replicas: number[];
}

export function partitionName({ topic, partition }: TopicPartition): string {
  return `${topic}-${partition}`;
}

/** Without a controller `describe` times out, but a broker still answers from its own metadata. */
export function describePartitions(cluster: Cluster): DescribedPartition[] {
  const broker = cluster.board.brokers.find(({ state }) => state === 'running');
  const newest = cluster.print('describe');
  const output = newest.startsWith('Error') && broker ? cluster.print(`describe from=${broker.node}`) : newest;
  const rows = output.matchAll(/Topic: (\S+)\tPartition: (\d+)\tLeader: (?:(\d+)|none)\tReplicas: (\S+)/g);
  return [...rows].map(([, topic = '', partition, id, replicas = '']) => ({
    topic,
    partition: Number(partition),
    ledBy: id && `b${id}`,
    replicas: replicas.split(',').map(Number),
  }));
}

export function listTopics(cluster: Cluster, excludeInternal = false): string[] {
  const { brokers } = cluster.board;
  // A story can read the controller's metadata, but a tool needs a broker. Asking one that is down gives Kafka's time-out.
  if (brokers.every(({ state }) => state === 'down')) succeeded(cluster.print(`describe from=${brokers[0]?.node}`));
  return splitLines(succeeded(cluster.print(`list-topics exclude-internal=${excludeInternal}`)).trim());
}

/** A regular expression for whole names, in which a comma separates alternatives. Source: TopicFilter. */
export function topicFilter(pattern = '.*'): RegExp {
  const source = pattern
    .replaceAll(',', '|')
    .replaceAll(' ', '')
    .replace(/^["']+|["']+$/g, '');
  try {
    return new RegExp(`^(?:${source})$`);
  } catch {
    throw new JavaException('java.lang.RuntimeException', `${source} is an invalid regex.`);
  }
}

/** With Kafka's defaults, a client that asks for an unknown topic has it created. */
export function autoCreate(topic: string, { cluster, note }: Context): void {
  if (cluster.board.partitions.some((partition) => partition.topic === topic)) return;
  if (listTopics(cluster).includes(topic)) return;
  succeeded(cluster.request(`topic ${quoted(topic)}`));
  cluster.letLastActSpread();
  note(notes.autoCreated(topic));
}
