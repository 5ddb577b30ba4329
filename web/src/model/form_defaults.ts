// The fields that an action's form shows first, with their common values. All other optional fields are collapsed.

import type { ActMark, Board } from '../engine/view';
import { partitionNumbersOf, topicsOf } from './partition_name';
import { freeClientName, freeName } from './recipes';

/** What menus are built from. The board has only the visible partitions; `partitions` names all of them. */
export interface MenuContext {
  board: Board;
  partitions: readonly string[];
  acts: readonly ActMark[];
}

/** The value to begin with, then the values to offer as buttons. */
type Defaults = readonly [initial: string | number, ...presets: (string | number)[]];

/** A default does not apply once one of these other fields is filled in. */
export const replacedBy: Readonly<Record<string, readonly string[]>> = {
  partitions: ['assignment'],
  'replication-factor': ['assignment'],
  to: ['shift-by', 'by-duration'],
};

/** The defaults of a command's form, by field name. `subject` is the partition, topic or process whose menu has the command. */
export function formDefaults(
  context: MenuContext,
  command: string,
  subject: string,
): Readonly<Record<string, Defaults>> {
  const { board, partitions } = context;
  const partition = board.partitions.find(({ name }) => name === subject);
  const replicaCounts = [1, 2, 3, 4, 5].slice(0, board.brokers.length);
  switch (command) {
    case 'slow':
    case 'slow-disk':
      return { by: ['200ms', '0ms', '20ms', '200ms', '2s'] };
    case 'bandwidth':
      return { rate: ['10MB/s', '1MB/s', '10MB/s', '100MB/s', 'off'] };
    case 'capacity':
      return { size: ['100MB', '10MB', '100MB', '1GB', 'off'] };
    case 'config broker':
      return Object.fromEntries(
        ['leader', 'follower'].map((side) => [`${side}.replication.throttled.rate`, [1e6, 1e5, 1e6, 1e7]]),
      );
    case 'split': {
      const [first = '', ...others] = board.brokers.map(({ node }) => node);
      return { side: [first], other: [others.join(',')] };
    }
    case 'topic':
      return {
        name: [freeName('topic', topicsOf(partitions))],
        partitions: [1, 1, 2, 3, 6],
        'replication-factor': [Math.min(3, replicaCounts.length), ...replicaCounts],
        'min.insync.replicas': ['', ...replicaCounts.slice(0, 3)],
      };
    case 'create-partitions': {
      const count = partitionNumbersOf(partitions, subject).length;
      return { count: [count + 1, count + 1, count + 2, 2 * count + 2] };
    }
    case 'producer':
    case 'console-producer':
      return { name: [freeClientName(context, command)], acks: [''] };
    case 'consumer':
      return { name: [freeClientName(context, command)], 'group.id': [''], 'isolation.level': [''] };
    case 'produce':
      return { key: ['k{n}'], count: [1, 1, 10, 100], acks: [''], size: ['', '1KB', '100KB', '500KB'] };
    case 'rate':
      return { 'per-second': [10, 0, 1, 10, 100] };
    case 'consume':
      return { from: ['', 'earliest', 'latest', 'saved'] };
    case 'commit': {
      // A member of a group commits all its partitions.
      if (board.groups?.some(({ members }) => members.some(({ node }) => node === subject))) return {};
      return { partition: [board.consumers.find(({ node }) => node === subject)?.partitions[0]?.partition ?? ''] };
    }
    case 'reassign':
      return { replicas: [partition?.assigned.join(',') ?? ''], throttle: ['', '100KB/s', '1MB/s', '10MB/s'] };
    case 'retention':
      return { below: [Math.max(0, ...(partition?.replicas.map(({ highWatermark }) => highWatermark ?? 0) ?? []))] };
    case 'hold-replica':
    case 'release-replica':
      return { broker: [`b${partition?.assigned.find((id) => id !== partition.leader) ?? partition?.leader}`] };
    case 'groups reset-offsets':
      return { to: ['earliest', 'earliest', 'latest'], execute: ['true'] };
    default:
      return {};
  }
}
