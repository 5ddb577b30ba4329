// Labels for the messages of the quorum and of coordinators, in everyday words. The inspector shows Kafka's fields.

import type { MessageView } from '../engine/view';
import { apiLabel } from './api';

/** By API name: [label of the request, label of its response]. An empty string means no label. */
const coordinatorApis: Readonly<Record<string, readonly [string, string]>> = {
  FindCoordinator: ['who coordinates?', 'this broker'],
  JoinGroup: ['join', 'joined'],
  SyncGroup: ['my partitions?', 'assignment'],
  Heartbeat: ['heartbeat', ''],
  ConsumerGroupHeartbeat: ['heartbeat', 'assignment'],
  LeaveGroup: ['leave', 'left'],
  OffsetCommit: ['save my offsets', 'offsets saved'],
  OffsetFetch: ['what is saved?', 'saved offsets'],
  TxnOffsetCommit: ['offsets', 'pending'],
  AddPartitionsToTxn: ['add to the transaction', 'added'],
  AddOffsetsToTxn: ['add the group', 'added'],
  EndTxn: ['end the transaction', 'decided'],
  WriteTxnMarkers: ['write the marker', 'marker written'],
};

export const isForCoordinator = ({ api }: MessageView): boolean => api in coordinatorApis;

/** An `idle` message, such as a routine heartbeat, gets an empty label. A refusal is an error or a rejected vote. */
export function messageLabel(message: MessageView): { label: string; isRefusal: boolean } {
  const error = fieldOf(message, 'errorCode') ?? 'NONE';
  const isRejectedVote = isResponse(message) && message.api === 'Vote' && fieldOf(message, 'voteGranted') !== 'true';
  const label = error === 'NONE' ? contentLabel(message) : error;
  return { label: message.idle ? '' : label, isRefusal: error !== 'NONE' || isRejectedVote };
}

const fieldOf = ({ fields }: MessageView, name: string) => fields.find((field) => field.name === name)?.value;
const isResponse = ({ kind }: MessageView) => kind.endsWith('-answer');

function contentLabel(message: MessageView): string {
  const { api, kind } = message;
  if (api === 'Vote' && isResponse(message)) return fieldOf(message, 'voteGranted') === 'true' ? 'yes' : 'no';
  if (api === 'Vote') return fieldOf(message, 'preVote') === 'true' ? 'would you vote for me?' : 'vote for me';
  if (kind === 'metadata-fetch') return `fetch ${fieldOf(message, 'fetchOffset')}`;
  if (kind === 'metadata-fetch-answer') return fieldOf(message, 'divergingEpoch') ? 'cut your log' : 'metadata';
  const [requestLabel, responseLabel] = coordinatorApis[api] ?? [];
  return (isResponse(message) ? responseLabel : requestLabel) ?? apiLabel(api, isResponse(message));
}
