// Texts about playback: what is skipped, why it stopped, and what is scheduled next.

import { momentLabels, type Scheduled } from '../engine/view';
import { duration, nodeName } from './quantity';

export function folded(micros: number, backwards: boolean): string {
  return `${duration(micros)} ${backwards ? 'earlier' : 'later'}`;
}

/** 24 × connection lost, within 12.6 s */
export function crowd({ kind, count, lasts }: { kind: string; count: number; lasts: number }): string {
  const often = `${count} × ${momentLabels[kind] ?? kind}`;
  return lasts === 0 ? often : `${often}, within ${duration(lasts)}`;
}

interface TimerWords {
  name: string;
  /** What comes of it. */
  does: string;
}

/** Each in Kafka's terms, with the setting that says when. */
const timers: Record<string, TimerWords> = {
  'broker-heartbeat': { name: 'heartbeat', does: 'broker.heartbeat.interval.ms after the one before.' },
  'initial-registration': {
    name: 'end of initial.broker.registration.timeout.ms',
    does: 'A broker that could not register by then ends.',
  },
  'controlled-shutdown': {
    name: 'end of the controlled shutdown',
    does: "The broker stops without the controller's leave.",
  },
  'log-deletion': { name: 'removal of a deleted log', does: 'log.segment.delete.delay.ms after it was renamed.' },
  'isr-expiration': {
    name: 'check of the ISR',
    does: 'Members that lag for longer than replica.lag.time.max.ms are proposed for removal.',
  },
  'delayed-produce': {
    name: 'time-out of a parked produce',
    does: 'What is not replicated by then is answered with REQUEST_TIMED_OUT.',
  },
  'delayed-delete-records': {
    name: 'time-out of a parked DeleteRecords',
    does: 'It is answered with REQUEST_TIMED_OUT if a live replica still begins below.',
  },
  'delayed-fetch': { name: 'end of a parked fetch', does: 'It is answered with what there is.' },
  'alter-partition-retry': { name: 'retry of AlterPartition', does: 'The leader proposes its ISR again.' },
  'fetch-backoff': { name: 'end of replica.fetch.backoff.ms', does: 'The follower fetches the partition again.' },
  'fetch-timeout': {
    name: 'check for an overdue fetch',
    does: 'It would be given up after request.timeout.ms.',
  },
  'high-watermark-checkpoint': {
    name: 'checkpoint of the high watermarks',
    does: 'They are written to disk: replica.high.watermark.checkpoint.interval.ms.',
  },
  'recovery-point-checkpoint': {
    name: 'checkpoint of the recovery points',
    does: 'They are written to disk: log.flush.offset.checkpoint.interval.ms.',
  },
  'request-timeout': { name: 'check for an overdue request', does: 'It would be given up, and its connection closed.' },
  'metadata-fetch-retry': { name: 'fetch of the metadata log', does: 'It is tried again after a lost connection.' },
  'fence-stale-broker': {
    name: 'check of the broker sessions',
    does: 'A broker not heard of for broker.session.timeout.ms would be fenced.',
  },
  'preferred-leader-check': {
    name: 'preferred-leader check',
    does: 'Leadership that has drifted goes back: leader.imbalance.check.interval.seconds.',
  },
  'unclean-election-check': {
    name: 'unclean-election check',
    does: 'Partitions without a leader get one where unclean.leader.election.enable allows it.',
  },
  'delayed-metadata-fetch': { name: 'end of a parked metadata fetch', does: 'It is answered with what there is.' },
  linger: { name: 'end of linger.ms', does: 'The batch is sent.' },
  'retry-backoff': { name: 'retry', does: 'The first batch of the partition is sent again: retry.backoff.ms.' },
  'delivery-timeout': { name: 'end of delivery.timeout.ms', does: 'Records not acknowledged by then have failed.' },
  'metadata-refresh': { name: 'request for metadata', does: 'The client asks again after retry.backoff.ms.' },
  'metadata-max-age': { name: 'refresh of old metadata', does: 'metadata.max.age.ms is over.' },
  reconnect: { name: 'reconnect', does: 'The connection is tried again: reconnect.backoff.ms.' },
  'quorum-timeout': {
    name: 'time-out in the quorum',
    does: 'A voter without a leader asks for votes; a leader without a majority resigns.',
  },
  'begin-quorum-epoch': { name: 'BeginQuorumEpoch', does: 'The leader announces itself to voters that do not fetch.' },
  'metadata-write': {
    name: 'write to the metadata log',
    does: 'The leader writes what it has collected, or a NoOp record.',
  },
  'quorum-shutdown': { name: 'end of a stopping controller', does: 'It exits without having seen a successor.' },
  'max-block': { name: 'end of max.block.ms', does: 'A send() that still waits for metadata has failed.' },
  'coordinator-load': { name: 'loading of a coordinator', does: 'The new leader has read its log and serves clients.' },
  'coordinator-write': {
    name: 'time-out of a coordinator’s write',
    does: 'The client gets an error. The record stays in the log.',
  },
  'group-deadline': { name: 'time-out in a group', does: 'The coordinator ends a session or a rebalance that is due.' },
  'group-poll': { name: 'heartbeat or commit of a member', does: 'The consumer turns to its group’s coordinator.' },
  'producer-id-retry': { name: 'request for a producer id', does: 'The producer asks again after retry.backoff.ms.' },
  'txn-timeout-check': {
    name: 'check for transactions',
    does: 'The coordinator aborts those older than their transaction.timeout.ms.',
  },
  'txn-retry': { name: 'retry in a transaction', does: 'A request to a coordinator, or a marker, is sent again.' },
  'txn-max-block': { name: 'end of a transactional call', does: 'It throws TimeoutException after max.block.ms.' },
  'producer-id-expiration': {
    name: 'check for producers to forget',
    does: 'Those that have not written for producer.id.expiration.ms go: producer.id.expiration.check.interval.ms.',
  },
  'log-start-checkpoint': {
    name: 'checkpoint of the log start offsets',
    does: 'They are written to disk: log.flush.start.offset.checkpoint.interval.ms.',
  },
  'directory-assignment': {
    name: 'report of a new disk',
    does: 'The broker tells the controller which replicas it has made anew, unless that is known by now.',
  },
  rebootstrap: {
    name: 'check for overdue metadata',
    does: 'The client would start again from its bootstrap brokers: metadata.recovery.rebootstrap.trigger.ms.',
  },
  'admin-retry': { name: 'retry of an admin call', does: 'It is sent again until default.api.timeout.ms is over.' },
  feed: { name: 'next record', does: 'The application hands it to its producer.' },
  message: { name: 'message', does: 'It arrives.' },
  late: { name: 'call that waited', does: 'The process gets it now that it runs again.' },
};

/** What is scheduled, whose it is and when: preferred-leader check of controller 1 in 4 min 12 s */
export function scheduledWords(
  { kind, node, partition, time }: Scheduled,
  now: number,
): { what: string; when: string; does: string } {
  const { name, does } = timers[kind] ?? { name: kind, does: '' };
  const of = partition === null ? nodeName(node) : `${nodeName(node)} for ${partition}`;
  const whose = kind === 'message' ? `message for ${of}` : `${name} of ${of}`;
  return { what: whose, when: `in ${duration(time - now)}`, does };
}

export const stoppedWords = {
  goThere: 'Go there',
  nothingAtAll: 'Playing stopped: nothing is scheduled any more. Start a process, or produce a record.',
  atItsEnd: "Playing stopped: a run is at most an hour of the cluster's time, or a million steps, long.",
} as const;
