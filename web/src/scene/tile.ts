// A tile summarises a replica: its role, its log end offset and its problems. The overview consists of tiles, and the stage uses
// them for partitions whose logs do not fit.

import type { PartitionView, ReplicaView, RoleStatus } from '../engine/view';
import { boardText as text } from '../text/board';
import { epochTones } from '../tokens/tokens';

export interface TileScene {
  partition: string;
  broker: number;
  role: keyof typeof text.tileRole;
  /** Index into the sequence of epoch colours. */
  tone: number;
  /** The share of the tile that is filled: the farther the replica is behind, the less. */
  fill: number;
  /** Outside the ISR, or about to be. */
  out: boolean;
  diverges: boolean;
  /** One character for the replica's role or status, such as a star for the leader. */
  sign: string;
  end: number;
  behind: number;
  description: string;
}

const roles: Record<RoleStatus, TileScene['role']> = {
  leads: 'leader',
  'believes-to-lead': 'believes',
  unaware: 'follower',
  follows: 'follower',
  'follows-in-other-epoch': 'follower',
  offline: 'offline',
};

/** The filled share of a tile for a lag in records. The steps are finer near zero. */
const fillOf = (behind: number): number =>
  behind <= 0 ? 1 : behind <= 2 ? 0.84 : behind <= 10 ? 0.66 : behind <= 100 ? 0.46 : 0.26;

function signOf({ membership, inElr, preferred }: ReplicaView, role: TileScene['role']): string {
  if (role === 'leader' || role === 'believes') return text.tileSigns[role];
  if (membership === 'joining') return text.tileSigns.joining;
  return inElr ? text.tileSigns.eligible : preferred ? text.tileSigns.preferred : '';
}

/** The tile for one replica of a partition. */
export function tileOf({ name }: PartitionView, replica: ReplicaView): TileScene {
  const { broker, behind, membership, logEndOffset: end } = replica;
  const role = roles[replica.standing];
  const marks = [
    text.tileRole[role],
    replica.preferred && text.preferred,
    text.membership[membership],
    replica.inElr && text.inElr,
  ].filter((mark) => mark !== false);
  return {
    partition: name,
    broker,
    role,
    tone: Math.max(0, replica.leaderEpoch) % epochTones,
    fill: fillOf(behind),
    out: membership === 'out' || membership === 'leaving',
    diverges: replica.divergesAt !== null,
    sign: signOf(replica, role),
    end,
    behind,
    description: text.tileSaid(name, broker, marks, end, behind),
  };
}
