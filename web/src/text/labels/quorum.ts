// Written by `npm run labels` from messages/en/page/quorum.ftl.

import english from '../../../../messages/en/page/quorum.ftl?raw';
import { labelFile, type Value } from '../label_file';

export const quorumWords = labelFile<{
  readonly controllers: string;
  readonly log: string;
  readonly state: (args: { state: Value; majority: Value; voters: Value }) => string;
  readonly whyState: string;
  readonly batchDescription: (args: { state: Value; offset: number; records: number; epoch: Value; change: Value }) => string;
  readonly emptyBatch: string;
  readonly logEnd: (args: { offset: Value }) => string;
  readonly uncommitted: (args: { count: Value }) => string;
  readonly cutOff: (args: { names: Value }) => string;
  readonly isolated: string;
  readonly firstLine: (args: { change: Value; subject: Value }) => string;
  readonly secondLine: (args: { change: Value; subject: Value }) => string;
  readonly change: (args: { change: Value; subject: Value }) => string;
  readonly role: (args: { role: Value; isActive: Value; votes: Value; majority: Value; hasVoted: Value }) => string;
}>('quorum', english, [
  'state',
  'batchDescription',
  'logEnd',
  'uncommitted',
  'cutOff',
  'firstLine',
  'secondLine',
  'change',
  'role',
]);
