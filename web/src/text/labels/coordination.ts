// Written by `npm run labels` from messages/en/page/coordination.ftl.

import english from '../../../../messages/en/page/coordination.ftl?raw';
import { labelFile, type Value } from '../label_file';

export const coordinationWords = labelFile<{
  readonly requests: Record<'FindCoordinator' | 'JoinGroup' | 'SyncGroup' | 'Heartbeat' | 'ConsumerGroupHeartbeat' | 'LeaveGroup' | 'OffsetCommit' | 'OffsetFetch' | 'TxnOffsetCommit' | 'AddPartitionsToTxn' | 'AddOffsetsToTxn' | 'EndTxn' | 'WriteTxnMarkers', string>;
  readonly responses: Record<'FindCoordinator' | 'JoinGroup' | 'SyncGroup' | 'Heartbeat' | 'ConsumerGroupHeartbeat' | 'LeaveGroup' | 'OffsetCommit' | 'OffsetFetch' | 'TxnOffsetCommit' | 'AddPartitionsToTxn' | 'AddOffsetsToTxn' | 'EndTxn' | 'WriteTxnMarkers', string>;
  readonly vote: (args: { isPreVote: Value }) => string;
  readonly voteAnswer: (args: { isGranted: Value }) => string;
  readonly fetch: (args: { offset: Value }) => string;
  readonly diverging: string;
  readonly metadata: string;
}>('coordination', english, [
  'vote',
  'voteAnswer',
  'fetch',
]);
