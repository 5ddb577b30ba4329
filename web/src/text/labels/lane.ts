// Written by `npm run labels` from messages/en/page/lane.ftl.

import english from '../../../../messages/en/page/lane.ftl?raw';
import { labelFile, type Value } from '../label_file';

export const laneWords = labelFile<{
  readonly isr: string;
  readonly offsets: string;
  readonly clients: string;
  readonly acts: string;
  readonly actsAndViolations: string;
  readonly legend: string;
  readonly legendTitle: string;
  readonly bandLane: (args: { partition: Value }) => Record<'leader' | 'isr', string>;
  readonly clientLane: (args: { partition: Value }) => string;
  readonly originalRun: string;
  readonly actLane: string;
  readonly otherPartitions: string;
  readonly showInFull: (args: { partition: Value }) => string;
  readonly leaderBand: (args: { leader: Value; epoch: Value }) => string;
  readonly interval: (args: { to: number | null; from: number }) => string;
  readonly leaderDescription: (args: { hasLeader: Value; band: Value; interval: Value }) => string;
  readonly isrDescription: (args: { isr: Value; interval: Value }) => string;
  readonly clientEvents: (args: { records: Value }) => Record<'sent' | 'acknowledged' | 'refused' | 'failed' | 'read', string>;
  readonly clientMark: (args: { count: Value; event: Value; time: number }) => string;
  readonly act: (args: { byHand: Value; time: number; line: Value }) => string;
  readonly violation: (args: { invariant: Value; partition: Value; statement: Value; time: number }) => string;
  readonly fork: (args: { name: Value; time: number }) => string;
  readonly ledBy: (args: { leader: Value; partition: Value }) => string;
  readonly thenLedBy: (args: { leader: Value; earlier: Value; time: number }) => string;
  readonly moreChanges: (args: { count: Value; earlier: Value }) => string;
  readonly noOffsets: string;
  readonly offsetsDescription: (args: { firstHw: Value; lastHw: Value; firstEnd: Value; lastEnd: Value }) => string;
  readonly symbols: Record<'leader' | 'nobody' | 'isr' | 'offsets' | 'sent' | 'acknowledged' | 'read' | 'refused' | 'failed' | 'by-hand' | 'told' | 'fork' | 'finding' | 'shrunk' | 'wait', string>;
}>('lane', english, [
  'bandLane',
  'clientLane',
  'showInFull',
  'leaderBand',
  'interval',
  'leaderDescription',
  'isrDescription',
  'clientEvents',
  'clientMark',
  'act',
  'violation',
  'fork',
  'ledBy',
  'thenLedBy',
  'moreChanges',
  'offsetsDescription',
]);
