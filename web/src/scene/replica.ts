// Text for a replica and its broker: role, state, and a full description for screen readers.

import type { Board, BrokerView, PartitionView, RecordView, ReplicaView } from '../engine/view';
import { boardText as text } from '../text/board';
import type { Frame } from './frame';

/** Below or above the high watermark as this replica knows it; unknown while its process is down. */
export type RecordState = 'below' | 'above' | 'unknown';

/** The replica's own view of its role, compared with the controller's metadata. */
export function roleOf(replica: ReplicaView, broker: BrokerView): string {
  const { standing, leaderEpoch, logStartOffset, logEndOffset } = replica;
  return {
    leads: text.leader,
    'believes-to-lead': text.believesToLead(leaderEpoch),
    unaware: text.notYetLeader,
    follows: text.follower,
    'follows-in-other-epoch': text.followerInEpoch(leaderEpoch),
    offline: broker.state === 'down' && logEndOffset > logStartOffset ? text.logOnDisk : text.offline,
  }[standing];
}

/** Each follower's log end offset as the leader knows it. */
function followerOffsets(partition: PartitionView): { broker: number; offset: number }[] {
  return partition.replicas.flatMap(({ broker, leaderKnows }) =>
    leaderKnows === null ? [] : [{ broker, offset: leaderKnows }],
  );
}

export interface ConsumerOffsets {
  node: string;
  position: number | null;
  saved: number | null;
}

/** Consumers that read from this replica. */
export function consumersOf(board: Board, { name }: PartitionView, { broker }: ReplicaView): ConsumerOffsets[] {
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

/** The broker's abnormal conditions as a comma-separated list. Empty for a healthy broker. */
export function brokerState({ state, fenced, slowDisk }: BrokerView): string {
  return [text.state[state], fenced && state !== 'fenced' && text.fencedByController, slowDisk > 0 && text.slowDisk]
    .filter(Boolean)
    .join(', ');
}

/** The labels for a replica that is being reassigned, is preferred or is in the ELR. */
export function marksOf(replica: ReplicaView): string[] {
  return (['adding', 'removing', 'preferred', 'inElr'] as const)
    .filter((mark) => replica[mark])
    .map((mark) => text[mark]);
}

export function describeReplica(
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
    leaderKnows: replica.role === 'leader' ? followerOffsets(partition) : [],
    consumers: consumersOf(board, partition, replica).map(({ node, position }) => ({ node, position })),
    divergesAt: replica.divergesAt,
    flushed: diskLayer ? replica.flushed : null,
  });
}
