// Written by `npm run labels` from messages/en/page/internals.ftl.

import english from '../../../../messages/en/page/internals.ftl?raw';
import { labelFile, type Value } from '../label_file';

export const internalsWords = labelFile<{
  readonly title: string;
  readonly messagesHeading: string;
  readonly noMessages: string;
  readonly more: (args: { count: Value }) => string;
  readonly logEnd: (args: { offset: Value }) => string;
  readonly lastStable: (args: { offset: Value }) => string;
  readonly logStart: (args: { offset: Value }) => string;
  readonly notHeardYet: string;
  readonly followerLag: (args: { micros: number }) => string;
  readonly highWatermarkWaitsFor: (args: { ids: readonly (number | string)[] }) => string;
  readonly leaderKnowledge: (args: { offset: Value; follower: Value }) => string;
  readonly active: string;
  readonly metadata: string;
  readonly metadataOffset: (args: { offset: Value }) => string;
  readonly metadataBehind: (args: { count: Value }) => string;
  readonly everyBrokerHasMetadata: string;
  readonly brokerBehind: (args: { count: Value; id: Value }) => string;
  readonly elr: (args: { ids: Value }) => string;
  readonly minInsync: (args: { count: Value }) => string;
  readonly sent: (args: { count: Value }) => string;
  readonly acknowledged: (args: { count: Value }) => string;
  readonly failed: (args: { count: Value }) => string;
  readonly waiting: (args: { count: Value }) => string;
  readonly inFlight: (args: { count: Value }) => string;
  readonly position: (args: { offset: Value }) => string;
  readonly lag: (args: { lag: Value }) => string;
  readonly waitedFor: (args: { request: Value; micros: number }) => string;
  readonly connectionState: (args: { from: Value; to: Value; state: Value }) => string;
}>('internals', english, [
  'more',
  'logEnd',
  'lastStable',
  'logStart',
  'followerLag',
  'highWatermarkWaitsFor',
  'leaderKnowledge',
  'metadataOffset',
  'metadataBehind',
  'brokerBehind',
  'elr',
  'minInsync',
  'sent',
  'acknowledged',
  'failed',
  'waiting',
  'inFlight',
  'position',
  'lag',
  'waitedFor',
  'connectionState',
]);
