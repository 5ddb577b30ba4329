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

/** The positions of the consumers that read from this replica. */
export function consumersOf(board: Board, { name }: PartitionView, { broker }: ReplicaView) {
  return board.consumers.flatMap(({ node, partitions }) =>
    partitions.flatMap(({ partition, readsFrom, position }) =>
      partition === name && readsFrom === broker && position !== null ? { node, position } : [],
    ),
  );
}

export function recordState({ committed }: Pick<RecordView, 'committed'>): RecordState {
  if (committed === null) return 'unknown';
  return committed ? 'below' : 'above';
}

/** The broker's abnormal conditions as a comma-separated list. Empty for a healthy broker. */
export function brokerState({ state, fenced, slowDisk }: BrokerView): string {
  return [text.state[state], fenced && state !== 'fenced' && text.state.fenced, slowDisk > 0 && text.slowDisk]
    .filter(Boolean)
    .join(', ');
}

/** A list of sentences. */
export function describeReplica(frame: Frame, partition: PartitionView, replica: ReplicaView, broker: BrokerView) {
  const marks = (['adding', 'removing', 'preferred', 'inElr'] as const).flatMap((mark) =>
    replica[mark] ? text[mark] : [],
  );
  const states = [
    roleOf(replica, broker),
    text.epoch(replica.leaderEpoch),
    ...marks,
    text.membership[replica.membership],
  ];
  const followers = replica.role === 'leader' ? partition.replicas : [];
  return [
    `${text.replicaOn(partition.name, broker.id)}: ${states.join(', ')}.`,
    text.offsetsSaid(replica),
    frame.diskLayer && text.flushedSaid(replica.flushed),
    replica.divergesAt !== null && text.divergesSaid(replica.divergesAt),
    ...followers.map(({ broker, leaderKnows }) => leaderKnows !== null && text.followerSaid(broker, leaderKnows)),
    ...consumersOf(frame.board, partition, replica).map(({ node, position }) => text.consumerSaid(node, position)),
  ].filter(Boolean);
}
