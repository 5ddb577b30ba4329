// Labels for a replica, and a full description for screen readers.

import type { Board, BrokerView, PartitionView, ReplicaView } from '../../types/view';
import { FREE_PLAY_PRODUCERS } from '../model/playback/free_play';
import { boardLabels } from '../text/labels/board';
import type { Words } from '../text/words';
import { worded } from './parts/described';
import type { Panel } from './parts/plan';

export const isSendButtonProducer = (node: string): boolean => FREE_PLAY_PRODUCERS.includes(node);

/** The positions of the consumers that read from this replica. */
export function consumerPositionsOn(board: Board, { name }: PartitionView, { broker }: ReplicaView) {
  return board.consumers.flatMap(({ node, partitions }) =>
    partitions.flatMap(({ partition, readsFrom, position }) =>
      partition === name && readsFrom === broker && position !== null ? { node, position } : [],
    ),
  );
}

/** The broker's abnormal conditions as a comma-separated list. Empty for a healthy broker. */
export function brokerStateLabel(words: Words, { state, fenced, slowDisk }: BrokerView): string {
  const labels = [
    boardLabels(words).state[state],
    fenced && state !== 'fenced' && boardLabels(words).state.fenced,
    slowDisk > 0 && boardLabels(words).slowDisk,
  ];
  return labels.filter(Boolean).join(', ');
}

/**
 * A replica's description for screen readers, as sentences. `leaderKnows` is a follower's log end offset as the leader
 * knows it.
 */
export function describeReplica({ plan: { frame }, partition, replica, described, prospect, broker }: Panel): string {
  const { words } = frame;
  const labels = boardLabels(words);
  const { leaderEpoch, membership, divergesAt } = replica;
  const flags = (['adding', 'removing', 'preferred', 'inElr'] as const).filter((flag) => replica[flag]);
  const name = labels.replicaOn({ partition: partition.name, broker: broker.id });
  const states = [
    ...worded(frame, described.spokenRole).slice(0, 1),
    // A broker that is down has no epoch.
    ...(leaderEpoch >= 0 ? [labels.epoch({ epoch: leaderEpoch })] : []),
    ...flags.map((flag) => labels[flag]),
  ];
  const followers = replica.role === 'leader' ? partition.replicas : [];
  const consumers = consumerPositionsOn(frame.board, partition, replica);
  return [
    `${name}: ${states.join(', ')}, ${labels.membership[membership]}.`,
    prospect && `${prospect.description}.`,
    labels.offsetsDescription(replica),
    frame.diskLayer && labels.flushedDescription({ offset: replica.flushed }),
    divergesAt !== null && labels.divergenceDescription({ offset: divergesAt }),
    ...followers.map(
      (peer) =>
        peer.leaderKnows !== null && labels.followerDescription({ broker: peer.broker, offset: peer.leaderKnows }),
    ),
    ...consumers.map(({ node, position }) => labels.consumerDescription({ node, position })),
  ]
    .filter(Boolean)
    .join(' ');
}
