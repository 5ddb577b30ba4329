// Default values for the forms in menus. A command's form shows the fields listed here at once, and collapses its other
// optional ones.

import type { ActView, Board } from '../engine/view';
import { unusedClientName, unusedName } from './new_clients';
import { partitionNumbersOf, topicsOf } from './subjects/partition_name';
import { nodesOf } from './subjects/target';

/** What menus are built from. The board has only the visible partitions; `partitions` names all of them. */
export interface MenuContext {
  board: Board;
  partitions: readonly string[];
  acts: readonly ActView[];
}

/** The value to begin with, then the values to offer as buttons. An empty value leaves the argument out. */
type Defaults = readonly [initial: string | number, ...presets: (string | number)[]];

/**
 * For each field, the other fields that replace it: once one of them is filled in, the field's default does not apply.
 */
export const DEFAULT_REPLACED_BY: Readonly<Record<string, readonly string[]>> = {
  partitions: ['assignment'],
  'replication-factor': ['assignment'],
  to: ['shift-by', 'by-duration'],
};

const DELAYS: Defaults = ['200ms', '0ms', '20ms', '200ms', '2s'];
const THROTTLES: Defaults = [1e6, 1e5, 1e6, 1e7];
/** The defaults that do not depend on the cluster, by command and field. */
const FIXED_DEFAULTS: Record<string, Record<string, Defaults>> = {
  slow: { by: DELAYS },
  'slow-disk': { by: DELAYS },
  bandwidth: { rate: ['10MB/s', '1MB/s', '10MB/s', '100MB/s', 'off'] },
  capacity: { size: ['100MB', '10MB', '100MB', '1GB', 'off'] },
  'config broker': { 'leader.replication.throttled.rate': THROTTLES, 'follower.replication.throttled.rate': THROTTLES },
  produce: { key: ['k{n}'], count: [1, 1, 10, 100], acks: [''], size: ['', '1KB', '100KB', '500KB'] },
  rate: { 'per-second': [10, 0, 1, 10, 100] },
  consume: { from: ['', 'earliest', 'latest', 'saved'] },
  'groups reset-offsets': { to: ['earliest', 'earliest', 'latest'] },
};

/**
 * The defaults of a command's form, by field name. `subject` is the partition, topic or process whose menu has the
 * command.
 */
export function formDefaults(context: MenuContext, command: string, subject: string): Record<string, Defaults> {
  const { board, partitions } = context;
  const partition = board.partitions.find(({ name }) => name === subject);
  const replicaCounts = [1, 2, 3, 4, 5].slice(0, board.brokers.length);
  switch (command) {
    case 'split': {
      const [first = '', ...others] = nodesOf(board.brokers);
      return { side: [first], other: [others.join(',')] };
    }
    case 'topic':
      return {
        name: [unusedName('topic', topicsOf(partitions))],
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
      return { name: [unusedClientName(context, command)], acks: [''] };
    case 'consumer':
      return { name: [unusedClientName(context, command)], 'group.id': [''], 'isolation.level': [''] };
    case 'commit': {
      // A member of a group commits all its partitions, so its form needs no partition.
      if (board.groups?.some(({ members }) => members.some(({ node }) => node === subject))) return {};
      return { partition: [board.consumers.find(({ node }) => node === subject)?.partitions[0]?.partition ?? ''] };
    }
    case 'reassign':
      return { replicas: [partition?.assigned.join(',') ?? ''], throttle: ['', '100KB/s', '1MB/s', '10MB/s'] };
    case 'retention':
      return { below: [Math.max(0, ...(partition?.replicas.map(({ highWatermark }) => highWatermark ?? 0) ?? []))] };
    case 'hold-replica':
    case 'release-replica': {
      const firstFollower = partition?.assigned.find((id) => id !== partition.leader);
      return { broker: [`b${firstFollower ?? partition?.leader}`] };
    }
    default:
      return FIXED_DEFAULTS[command] ?? {};
  }
}
