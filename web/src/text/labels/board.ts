// Written by `npm run labels` from messages/en/page/board.ftl.

import english from '../../../../messages/en/page/board.ftl?raw';
import { labelFile, type Value } from '../label_file';

export const boardWords = labelFile<{
  readonly broker: (args: { id: Value }) => string;
  readonly rack: (args: { rack: Value }) => string;
  readonly state: Record<'starting' | 'running' | 'fenced' | 'stopping' | 'paused' | 'down', string>;
  readonly slowDisk: string;
  readonly epoch: (args: { epoch: Value }) => string;
  readonly isr: (args: { isr: readonly (number | string)[] }) => string;
  readonly noLeader: string;
  readonly underReplicated: string;
  readonly underMinIsr: string;
  readonly leader: string;
  readonly believesToLead: (args: { epoch: Value }) => string;
  readonly notYetLeader: string;
  readonly follower: string;
  readonly followerInEpoch: (args: { epoch: Value }) => string;
  readonly logOnDisk: string;
  readonly offline: string;
  readonly noReplica: string;
  readonly membership: Record<'in' | 'out' | 'joining' | 'leaving', string>;
  readonly preferred: string;
  readonly inElr: string;
  readonly adding: string;
  readonly removing: string;
  readonly highWatermark: (args: { offset: Value }) => string;
  readonly savedOffset: (args: { offset: Value }) => string;
  readonly flushedOffset: (args: { offset: Value }) => string;
  readonly tileRole: Record<'leader' | 'believes' | 'follower' | 'offline', string>;
  readonly tileDescription: (args: { behind: Value; partition: Value; broker: Value; marks: Value; end: Value }) => string;
  readonly brokers: string;
  readonly replicaOn: (args: { partition: Value; broker: Value }) => string;
  readonly offsetsDescription: (args: { highWatermark: Value; logStartOffset: Value; logEndOffset: Value }) => string;
  readonly flushedDescription: (args: { offset: Value }) => string;
  readonly divergenceDescription: (args: { offset: Value }) => string;
  readonly followerDescription: (args: { offset: Value; broker: Value }) => string;
  readonly consumerDescription: (args: { node: Value; position: Value }) => string;
  readonly acks: (args: { acks: Value }) => string;
  readonly fetchAt: (args: { offset: Value }) => string;
  readonly recordCount: (args: { count: Value }) => string;
  readonly recordRange: (args: { count: Value; first: Value; last: Value }) => string;
  readonly nothingNew: string;
  readonly acknowledgedRange: (args: { first: Value; count: Value; last: Value }) => string;
  readonly held: string;
  readonly addedLatency: (args: { one: Value; other: Value; ms: Value }) => string;
  readonly connection: (args: { one: Value; other: Value }) => string;
  readonly parkedRequest: (args: { kind: Value; offset: Value }) => string;
  readonly timeLeft: (args: { micros: number }) => string;
  readonly parkedDescription: (args: { broker: Value; from: Value; what: Value }) => string;
  readonly messageDescription: (args: { api: Value; from: Value; to: Value; what: Value }) => string;
  readonly recordPlace: (args: { offset: Value; epoch: Value }) => string;
  readonly recordName: (args: { name: Value }) => string;
  readonly transactionRoles: Record<'open' | 'committed' | 'aborted' | 'commit-marker' | 'abort-marker', string>;
  readonly noKey: string;
  readonly key: (args: { key: Value }) => string;
  readonly noValue: string;
  readonly value: (args: { value: Value }) => string;
  readonly fromProducer: (args: { producer: Value }) => string;
  readonly committed: (args: { isCommitted: Value }) => string;
}>('board', english, [
  'broker',
  'rack',
  'epoch',
  'isr',
  'believesToLead',
  'followerInEpoch',
  'highWatermark',
  'savedOffset',
  'flushedOffset',
  'tileDescription',
  'replicaOn',
  'offsetsDescription',
  'flushedDescription',
  'divergenceDescription',
  'followerDescription',
  'consumerDescription',
  'acks',
  'fetchAt',
  'recordCount',
  'recordRange',
  'acknowledgedRange',
  'addedLatency',
  'connection',
  'parkedRequest',
  'timeLeft',
  'parkedDescription',
  'messageDescription',
  'recordPlace',
  'recordName',
  'key',
  'value',
  'fromProducer',
  'committed',
]);
