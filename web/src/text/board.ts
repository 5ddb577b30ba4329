// Texts for the state of the cluster, in Kafka's terms: visible labels, and descriptions for tooltips and screen
// readers.

import type { ParkedKind, RecordView, ReplicaView } from '../engine/view';
import { formatDuration, plural } from './quantity';

const list = (items: readonly (string | number)[]): string => items.join(', ');
const range = (first: number, count: number) => (count > 1 ? `${first}–${first + count - 1}` : first);

/** How a record relates to a transaction, by the field `nature` of the record. */
const transactionRoles = {
  open: 'in an open transaction',
  committed: 'in a committed transaction',
  aborted: 'in an aborted transaction',
  'commit-marker': 'a commit marker',
  'abort-marker': 'an abort marker',
};

export const boardText = {
  broker: (id: number) => `broker ${id}`,
  rack: (rack: string) => `rack ${rack}`,
  state: {
    starting: 'starting',
    running: '',
    fenced: 'fenced',
    stopping: 'shutting down',
    paused: 'paused',
    down: 'down',
  },
  slowDisk: 'slow disk',

  epoch: (epoch: number) => `epoch ${epoch}`,
  isr: (isr: readonly number[]) => `ISR ${isr.length ? list(isr) : 'empty'}`,
  noLeader: 'no leader',
  underReplicated: 'under-replicated',
  underMinIsr: 'under min ISR',

  leader: 'leader',
  /** A replica that still acts as the leader, although the controller has named another. */
  believesToLead: (epoch: number) => `believes it leads, epoch ${epoch}`,
  notYetLeader: 'elected, not told yet',
  follower: 'follower',
  followerInEpoch: (epoch: number) => `follower, epoch ${epoch}`,
  logOnDisk: 'offline, log kept',
  offline: 'offline',
  noReplica: 'no replica',
  membership: { in: 'in ISR', out: 'out of ISR', joining: 'joining ISR', leaving: 'leaving ISR' },
  preferred: 'preferred',
  inElr: 'ELR',
  /** This and `removing` mark the replicas of a reassignment. */
  adding: 'being added',
  removing: 'being removed',
  highWatermark: (offset: number) => `HW ${offset}`,
  savedOffset: (offset: number) => `saved ${offset}`,
  flushedOffset: (offset: number) => `${offset} flushed`,
  /**
   * A tile is a small box that stands for one replica whose log is not drawn. `marks` are words for its role and state.
   */
  tileRole: {
    leader: 'leader',
    believes: 'believes it leads',
    follower: 'follower',
    offline: 'offline',
  },
  tileSymbols: { leader: '★', believes: '☆', preferred: '◦', eligible: '◇', joining: '+' },
  tileDescription: (partition: string, broker: number, marks: readonly string[], end: number, behind: number) =>
    `${partition} on broker ${broker}: ${list(marks)}, log end offset ${end}${behind > 0 ? `, ${behind} behind` : ''}`,
  /**
   * For a narrow column: orders-2 becomes "or2". `topic` is null if the column beside it names the topic, which gives
   * "p2".
   */
  shortPartitionName: (topic: string | null, partition: number) =>
    `${topic?.replace(/^_+/, '').slice(0, 2) ?? 'p'}${partition}`,
  brokers: 'brokers',

  replicaOn: (partition: string, broker: number) => `${partition} on broker ${broker}`,
  offsetsDescription: ({ logStartOffset, highWatermark, logEndOffset }: ReplicaView) =>
    `Log start offset ${logStartOffset}, high watermark ${highWatermark ?? 'not known'}, log end offset ${logEndOffset}.`,
  flushedDescription: (offset: number) => `Flushed to disk below ${offset}.`,
  divergenceDescription: (offset: number) => `From ${offset} on its log is not the leader's.`,
  /** What a leader knows of the follower `broker`. A negative offset means that it has not fetched yet. */
  followerDescription: (broker: number, offset: number) =>
    offset < 0
      ? `It has not heard from broker ${broker} in this epoch.`
      : `It knows that broker ${broker} is at ${offset}.`,
  consumerDescription: (node: string, position: number) => `Consumer ${node} is at ${position}.`,
  /** One phrase for each fact. They are the lines of a tooltip, and together the record's label. */
  recordFacts: (record: RecordView) =>
    [
      `Offset ${record.offset}, epoch ${record.epoch}`,
      record.name && record.name !== record.key && `record ${record.name}`,
      // What went wrong with the record, such as "lost" or "duplicate".
      record.mark,
      record.nature && transactionRoles[record.nature],
      record.key === null ? 'no key' : `key ${record.key}`,
      record.value === null ? 'no value' : `value ${record.value}`,
      record.producer && `from ${record.producer}`,
      record.committed === null ? '' : record.committed ? 'below the high watermark' : 'not below the high watermark',
    ].filter(Boolean),

  acks: (acks: string) => `acks=${acks}`,

  fetchAt: (offset: number | null) => (offset === null ? 'fetch' : `fetch at ${offset}`),
  recordCount: (count: number) => plural(count, 'record'),
  recordRange: (first: number, count: number) => (count === 1 ? `record ${first}` : `records ${range(first, count)}`),
  nothingNew: 'nothing new',
  acknowledgedRange: (first: number | null, count: number) =>
    first === null ? 'acknowledged' : `acknowledged ${range(first, count)}`,
  /** A message that a fault keeps from being delivered for now. */
  held: 'held',
  addedLatency: (one: string, other: string, ms: number) => `${one} to ${other} and back: each message ${ms} ms longer`,
  connection: (one: string, other: string) => `Connection of ${one} and ${other}`,
  /** Describes a parked request: one that waits at its broker until it can be answered. */
  parkedRequest: (kind: ParkedKind, offset: number) =>
    kind === 'produce' ? `waits for HW ${offset}` : `fetch at ${offset} waits`,
  timeLeft: (micros: number) => `at most ${formatDuration(micros)} more`,
  parkedDescription: (from: string, broker: number, what: string) =>
    `Parked on broker ${broker}, from ${from}: ${what}`,
  messageDescription: (api: string, from: string, to: string, what: string) => `${api} from ${from} to ${to}: ${what}`,
};
