// Written by `npm run labels` from messages/en/page/stage.ftl.

import english from '../../../../messages/en/page/stage.ftl?raw';
import { labelFile, type Value } from '../label_file';

export const stageWords = labelFile<{
  readonly stage: string;
  readonly noTopic: string;
  readonly filesStay: string;
  readonly morePartitions: (args: { count: Value }) => string;
  readonly showPartition: (args: { name: Value }) => string;
  readonly isr: (args: { ids: readonly (number | string)[] }) => [string, string, string];
  readonly tooFew: (args: { needed: Value }) => [string, string, string];
  readonly needs: (args: { needed: Value }) => string;
  readonly later: (args: { micros: number }) => string;
  readonly verbs: Record<'crash' | 'start' | 'resume', string>;
  readonly verbOn: (args: { verb: Value; node: string | readonly string[] }) => string;
  readonly others: (args: { node: string | readonly string[] }) => string;
  readonly linkVerbOn: (args: { verb: Value; from: Value; to: Value }) => string;
  readonly topic: (args: { name: Value }) => string;
  readonly links: Record<'cut' | 'held' | 'slow' | 'cutOneWay', string>;
  readonly linksBriefly: Record<'cut' | 'held' | 'slow', string>;
  readonly leader: string;
  readonly stillNamed: string;
  readonly named: string;
  readonly leaderInOldEpoch: (args: { epoch: Value }) => string;
  readonly down: string;
  readonly downBy: Record<'stopped' | 'crashed' | 'power-lost' | 'disk-lost' | 'halted', string>;
  readonly membership: Record<'in' | 'out' | 'joining' | 'leaving', string>;
  readonly joined: string;
  readonly leaderUnaware: string;
  readonly beingWritten: string;
  readonly stillInIsr: string;
  readonly notAwaited: string;
  readonly lastEpoch: (args: { epoch: Value }) => string;
  readonly eligible: string;
  readonly notEligible: string;
  readonly ledLast: string;
  readonly writeDelay: (args: { micros: number }) => string;
  readonly linkDelay: (args: { micros: number }) => string;
  readonly logStart: (args: { offset: Value }) => string;
  readonly copiesInBursts: (args: { micros: number }) => string;
  readonly flag: [string, string, string];
  readonly flagAt: (args: { offset: Value }) => string;
  readonly endsOutOfSight: (args: { offset: Value }) => string;
  readonly leaderKnows: (args: { offset: Value }) => string;
  readonly sequence: (args: { number: Value }) => string;
  readonly lastStable: string;
  readonly shownAs: string;
  readonly onlyHere: string;
  readonly lost: string;
  readonly diverges: string;
  readonly differs: string;
  readonly truncated: string;
  readonly span: (args: { names: Value }) => Record<'lost' | 'duplicate' | 'reordered', string>;
  readonly reused: (args: { names: Value; offset: Value }) => string;
  readonly lag: (args: { node: Value; records: Value }) => string;
  readonly behind: (args: { records: Value }) => string;
  readonly fetch: (args: { offset: Value }) => string;
  readonly fetchesWait: (args: { count: Value }) => string;
  readonly fetchHeld: string;
  readonly answerHeld: string;
  readonly oldAnswerHeld: string;
  readonly refused: string;
  readonly ackWaits: string;
  readonly session: (args: { seconds: Value }) => string;
  readonly lagTime: (args: { seconds: Value }) => string;
  readonly lagTimeOver: string;
  readonly controller: string;
  readonly producer: string;
  readonly producerTo: (args: { partition: Value }) => string;
  readonly consumer: string;
  readonly readsFrom: (args: { broker: Value }) => string;
  readonly readsNext: (args: { positions: readonly (number | string)[] }) => string;
  readonly took: (args: { result: Value; micros: number }) => string;
  readonly wasTold: string;
  readonly hasRead: string;
  readonly told: Record<'waiting' | 'retrying' | 'written' | 'sent' | 'failed' | 'unknown', string>;
  readonly failedEarlier: string;
  readonly toldMark: Record<'lost' | 'duplicate' | 'reordered' | 'stored' | 'missed', string>;
  readonly readMark: Record<'lost' | 'duplicate' | 'reordered' | 'missed' | 'stored', string>;
  readonly send: string;
  readonly loseAnswer: string;
  readonly loseAnswerHint: string;
  readonly waitFor: string;
  readonly acks: Record<'none' | 'leader' | 'all', string>;
  readonly why: string;
  readonly stepperUnits: (args: { count: Value }) => Record<'partitions' | 'copies' | 'minIsr', string>;
  readonly stepperLess: Record<'partitions' | 'copies' | 'minIsr', string>;
  readonly stepperMore: Record<'partitions' | 'copies' | 'minIsr', string>;
  readonly seconds: (args: { seconds: Value }) => string;
  readonly shortRoles: Record<'leaderInOldEpoch' | 'believes-to-lead' | 'unaware' | 'follows-in-other-epoch' | 'offline', string>;
  readonly writtenOnTry: (args: { attempts: Value }) => string;
  readonly linkVerbs: Record<'slow' | 'cut' | 'heal', string>;
}>('stage', english, [
  'morePartitions',
  'showPartition',
  'isr',
  'tooFew',
  'needs',
  'later',
  'verbOn',
  'others',
  'linkVerbOn',
  'topic',
  'leaderInOldEpoch',
  'lastEpoch',
  'writeDelay',
  'linkDelay',
  'logStart',
  'copiesInBursts',
  'flagAt',
  'endsOutOfSight',
  'leaderKnows',
  'sequence',
  'span',
  'reused',
  'lag',
  'behind',
  'fetch',
  'fetchesWait',
  'session',
  'lagTime',
  'producerTo',
  'readsFrom',
  'readsNext',
  'took',
  'stepperUnits',
  'seconds',
  'writtenOnTry',
]);
