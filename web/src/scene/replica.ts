// A replica and its broker: role, marks and state in words, and all of it as one text for a screen reader.

import type { Board, BrokerView, PartitionView, RecordView, ReplicaView } from '../engine/view';
import { boardText as text } from '../text/board';
import type { Frame } from './frame';

/** Below or above the high watermark as this replica knows it; unknown while its process is down. */
export type RecordState = 'below' | 'above' | 'unknown';

/** The replica's own view of its role, compared with the controller's metadata. */
export function roleOf({ standing, leaderEpoch }: ReplicaView, broker: BrokerView): string {
  return {
    leads: text.leader,
    'believes-to-lead': text.believesToLead(leaderEpoch),
    unaware: text.notYetLeader,
    follows: text.follower,
    'follows-in-other-epoch': text.followerInEpoch(leaderEpoch),
    offline: broker.state === 'down' ? text.logOnDisk : text.offline,
  }[standing];
}

function knownBy(partition: PartitionView): { broker: number; offset: number }[] {
  return partition.replicas.flatMap(({ broker, leaderKnows }) =>
    leaderKnows === null ? [] : [{ broker, offset: leaderKnows }],
  );
}

export interface Reader {
  node: string;
  position: number | null;
  saved: number | null;
}

/** Consumers that read from this replica. */
export function readersOf(board: Board, { name }: PartitionView, { broker }: ReplicaView): Reader[] {
  return board.consumers.flatMap(({ node, partitions }) =>
    partitions
      .filter(({ partition, readsFrom }) => partition === name && readsFrom === broker)
      .map(({ position, saved }) => ({ node, position, saved })),
  );
}

export function recordState({ committed }: Pick<RecordView, 'committed'>): RecordState {
  if (committed === null) return 'unknown';
  return committed ? 'below' : 'above';
}

/** Empty while it runs as usual. */
export function brokerState({ state, fenced, slowDisk }: BrokerView): string {
  return [text.state[state], fenced && state !== 'fenced' && text.fencedByController, slowDisk > 0 && text.slowDisk]
    .filter(Boolean)
    .join(', ');
}

export function marksOf(replica: ReplicaView): string[] {
  return (['adding', 'removing', 'preferred', 'inElr'] as const)
    .filter((mark) => replica[mark])
    .map((mark) => text[mark]);
}

export function replicaSaid(
  { board, diskLayer }: Frame,
  partition: PartitionView,
  replica: ReplicaView,
  broker: BrokerView,
): string {
  return text.replicaSaid({
    partition: partition.name,
    broker: replica.broker,
    role: roleOf(replica, broker),
    epoch: replica.leaderEpoch,
    marks: [...marksOf(replica), text.membership[replica.membership]],
    logStart: replica.logStartOffset,
    highWatermark: replica.highWatermark,
    logEnd: replica.logEndOffset,
    leaderKnows: replica.role === 'leader' ? knownBy(partition) : [],
    consumers: readersOf(board, partition, replica).map(({ node, position }) => ({ node, position })),
    divergesAt: replica.divergesAt,
    flushed: diskLayer ? replica.flushed : null,
  });
}
