// Labels for the messages of the quorum and of coordinators, in everyday words. The inspector shows Kafka's fields.

import type { MessageView } from '../engine/view';
import { apiLabel } from './api';

/** By API name: [label of the request, label of its response]. */
const coordinatorApis: Readonly<Record<string, readonly [string, string]>> = {
  FindCoordinator: ['who coordinates?', 'this broker'],
  JoinGroup: ['join', 'joined'],
  SyncGroup: ['my partitions?', 'assignment'],
  Heartbeat: ['heartbeat', ''],
  ConsumerGroupHeartbeat: ['heartbeat', 'assignment'],
  LeaveGroup: ['leave', 'left'],
  OffsetCommit: ['save my offsets', 'saved'],
  OffsetFetch: ['what is saved?', 'saved offsets'],
  TxnOffsetCommit: ['offsets', 'pending'],
  AddPartitionsToTxn: ['add to the transaction', 'added'],
  AddOffsetsToTxn: ['add the group', 'added'],
  EndTxn: ['end the transaction', 'decided'],
  WriteTxnMarkers: ['write the marker', 'written'],
};

export const isForCoordinator = ({ api }: MessageView): boolean => api in coordinatorApis;

/** A message's label (empty for idle, routine traffic), and in `refuses` whether it is an error or a rejected vote. */
export function messageLabel({ api, kind, fields, idle }: MessageView): { label: string; isRefusal: boolean } {
  const field = (name: string) => fields.find((one) => one.name === name)?.value;
  const says = (words: string, refuses = false) => ({ words: idle ? '' : words, refuses });
  const isAnswer = kind.endsWith('-answer');
  const error = field('errorCode') ?? 'NONE';
  if (error !== 'NONE') return says(error, true);
  if (api === 'Vote' && isAnswer) return field('voteGranted') === 'true' ? says('yes') : says('no', true);
  if (api === 'Vote') return says(field('preVote') === 'true' ? 'would you vote for me?' : 'vote for me');
  if (kind === 'metadata-fetch') return says(`fetch ${field('fetchOffset')}`);
  if (kind === 'metadata-fetch-answer')
    return says(field('divergingEpoch') === undefined ? 'metadata' : 'cut your log');
  return says(coordinatorApis[api]?.[Number(isAnswer)] ?? apiLabel(api, isAnswer));
}
