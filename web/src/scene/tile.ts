// A tile is a small box that summarises a replica: its role, its log end offset and its problems. The overview (the grid of all
// partitions) consists of tiles, and the stage uses them for partitions whose logs do not fit.

import type { PartitionView, ReplicaView } from '../engine/view';
import { boardText as text } from '../text/board';
import { epochColorOf } from './replica';

export interface TileScene {
  partition: string;
  broker: number;
  /** `believes` is a broker that acts as leader in an outdated epoch. */
  role: keyof typeof text.tileRole;
  epochColor: number;
  /** From 0 to 1. The farther the replica is behind, the emptier its tile. */
  filledShare: number;
  /** Also true while it is being removed from the ISR. */
  isOutOfIsr: boolean;
  diverges: boolean;
  /** One character for the replica's role or status, such as a star for the leader. */
  symbol: string;
  logEndOffset: number;
  recordsBehind: number;
  description: string;
}

/** The filled share of a tile that is at most 0, 2, 10, 100 or any number of records behind. */
const LAG_LIMITS = [0, 2, 10, 100, Number.POSITIVE_INFINITY];
const FILLED_SHARES = [1, 0.84, 0.66, 0.46, 0.26];

function symbolOf({ membership, inElr, preferred }: ReplicaView, role: TileScene['role']): string {
  if (role === 'leader' || role === 'believes') return text.tileSymbols[role];
  if (membership === 'joining') return text.tileSymbols.joining;
  if (inElr) return text.tileSymbols.eligible;
  return preferred ? text.tileSymbols.preferred : '';
}

export function tileOf({ name }: PartitionView, replica: ReplicaView): TileScene {
  const { broker, behind, membership, logEndOffset, preferred, inElr } = replica;
  const role = replica.standing === 'believes-to-lead' ? 'believes' : replica.role;
  const facts = [text.tileRole[role], preferred && text.preferred, text.membership[membership], inElr && text.inElr];
  const trueFacts = facts.filter((fact) => fact !== false);
  return {
    partition: name,
    broker,
    role,
    epochColor: epochColorOf(replica.leaderEpoch),
    filledShare: FILLED_SHARES[LAG_LIMITS.findIndex((limit) => behind <= limit)] ?? 0,
    isOutOfIsr: membership === 'out' || membership === 'leaving',
    diverges: replica.divergesAt !== null,
    symbol: symbolOf(replica, role),
    logEndOffset,
    recordsBehind: behind,
    description: text.tileDescription(name, broker, trueFacts, logEndOffset, behind),
  };
}
