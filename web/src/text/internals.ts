// Texts of Internals, an optional layer on the stage that shows offsets, metadata lag and all messages in Kafka's own
// terms.

import { formatDuration, plural } from './quantity';

const brokers = (ids: readonly number[]) => `${ids.length === 1 ? 'broker' : 'brokers'} ${ids.join(', ')}`;

export const internalsText = {
  title: 'Internals',
  messagesHeading: 'In flight or parked',
  noMessages: 'nothing',
  more: (count: number) => `and ${count} more`,

  logEnd: (offset: number) => `LEO ${offset}`,
  lastStable: (offset: number) => `LSO ${offset}`,
  logStart: (offset: number) => `starts at ${offset}`,
  notHeardYet: 'leader has not heard from it',
  /** `micros` is the time since the follower was last caught up. */
  followerLag: (micros: number) => `late ${formatDuration(micros)}`,
  highWatermarkWaitsFor: (ids: readonly number[]) => `HW waits for ${ids.length === 0 ? 'no follower' : brokers(ids)}`,
  /** A negative `offset` means that the follower has not fetched yet. */
  leaderKnowledge: (follower: number, offset: number) =>
    offset < 0
      ? `The leader has not heard from broker ${follower} in this epoch`
      : `Broker ${follower}'s last fetch told the leader that it has everything below ${offset}`,

  /** Labels for the active controller, and for how far each broker has read the metadata log. */
  active: 'active',
  metadata: 'metadata',
  metadataOffset: (offset: number) => `offset ${offset}`,
  metadataBehind: (count: number) => `metadata −${count}`,
  everyBrokerHasMetadata: 'every running broker has the newest',
  brokerBehind: (id: number, count: number) => `broker ${id} lacks ${plural(count, 'record')}`,

  elr: (ids: readonly number[]) => `ELR ${ids.join(', ')}`,
  minInsync: (count: number) => `min.insync.replicas ${count}`,

  /** Labels for a producer's counts of records, a consumer's position and lag, parked requests and connections. */
  sent: (count: number) => `sent ${count}`,
  acknowledged: (count: number) => `acked ${count}`,
  failed: (count: number) => `failed ${count}`,
  waiting: (count: number) => `${count} in accumulator`,
  inFlight: (count: number) => `${count} in flight`,
  position: (offset: number | null) => `position ${offset ?? 'unknown'}`,
  lag: (lag: number) => `lag ${lag}`,
  waitedFor: (micros: number) => (micros < 1000 ? '' : `, for ${formatDuration(micros)} so far`),
  connectionState: (from: string, to: string, state: string) => `${from} → ${to} ${state}`,
} as const;
