// Labels for a replica and for processes, and a full description for screen readers.

import type { Board, BrokerView, PartitionView, ReplicaView } from '../engine/view';
import { FREE_PLAY_PRODUCERS } from '../model/playback/free_play';
import { boardWords as text } from '../text/labels/board';
import { stageWords } from '../text/labels/stage';
import { nodeName } from '../text/phrases';
import type { Frame } from './frame';

export const isSendButtonProducer = (node: string): boolean => FREE_PLAY_PRODUCERS.includes(node);

/**
 * The send button has a producer for each value of acks. To the user they are one. A client that is named after its
 * role, such as `consumer` or `producer-2`, has that word translated.
 */
export function processName(node: string): string {
  if (isSendButtonProducer(node)) return stageWords.producer;
  const [, role, suffix = ''] = /^(producer|consumer)(-\d+|-acks-all)?$/.exec(node) ?? [];
  return role === 'producer' || role === 'consumer' ? stageWords[role] + suffix : nodeName(node);
}

/** `standing` is the replica's own view of its role, compared with the controller's metadata. */
export function roleLabel({ standing, leaderEpoch, logStartOffset, logEndOffset }: ReplicaView, broker: BrokerView) {
  return {
    leads: text.leader,
    'believes-to-lead': text.believesToLead({ epoch: leaderEpoch }),
    unaware: text.notYetLeader,
    follows: text.follower,
    'follows-in-other-epoch': text.followerInEpoch({ epoch: leaderEpoch }),
    offline: broker.state === 'down' && logEndOffset > logStartOffset ? text.logOnDisk : text.offline,
  }[standing];
}

/** The positions of the consumers that read from this replica. */
export function consumerPositionsOn(board: Board, { name }: PartitionView, { broker }: ReplicaView) {
  return board.consumers.flatMap(({ node, partitions }) =>
    partitions.flatMap(({ partition, readsFrom, position }) =>
      partition === name && readsFrom === broker && position !== null ? { node, position } : [],
    ),
  );
}

/** The broker's abnormal conditions as a comma-separated list. Empty for a healthy broker. */
export function brokerStateLabel({ state, fenced, slowDisk }: BrokerView): string {
  const labels = [text.state[state], fenced && state !== 'fenced' && text.state.fenced, slowDisk > 0 && text.slowDisk];
  return labels.filter(Boolean).join(', ');
}

/**
 * A replica's description for screen readers, as sentences. `leaderKnows` is a follower's log end offset as the leader
 * knows it.
 */
export function describeReplica(frame: Frame, partition: PartitionView, replica: ReplicaView, broker: BrokerView) {
  const { leaderEpoch, membership, divergesAt } = replica;
  const flags = (['adding', 'removing', 'preferred', 'inElr'] as const).filter((flag) => replica[flag]);
  const name = text.replicaOn({ partition: partition.name, broker: broker.id });
  const states = [roleLabel(replica, broker), text.epoch({ epoch: leaderEpoch }), ...flags.map((flag) => text[flag])];
  const followers = replica.role === 'leader' ? partition.replicas : [];
  const consumers = consumerPositionsOn(frame.board, partition, replica);
  return [
    `${name}: ${states.join(', ')}, ${text.membership[membership]}.`,
    text.offsetsDescription(replica),
    frame.diskLayer && text.flushedDescription({ offset: replica.flushed }),
    divergesAt !== null && text.divergenceDescription({ offset: divergesAt }),
    ...followers.map(
      (peer) =>
        peer.leaderKnows !== null && text.followerDescription({ broker: peer.broker, offset: peer.leaderKnows }),
    ),
    ...consumers.map(({ node, position }) => text.consumerDescription({ node, position })),
  ].filter(Boolean);
}
