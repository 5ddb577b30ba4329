// Chooses the labels for the messages of the quorum and of coordinators.

import type { MessageView } from '../engine/view';
import { apiLabel } from './api';
import { labelFor } from './label_file';
import { coordinationWords as words } from './labels/coordination';

export const isForCoordinator = ({ api }: MessageView): boolean => api in words.requests;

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
  if (api === 'Vote' && isResponse(message))
    return words.voteAnswer({ isGranted: fieldOf(message, 'voteGranted') === 'true' });
  if (api === 'Vote') return words.vote({ isPreVote: fieldOf(message, 'preVote') === 'true' });
  if (kind === 'metadata-fetch') return words.fetch({ offset: fieldOf(message, 'fetchOffset') ?? null });
  if (kind === 'metadata-fetch-answer') return fieldOf(message, 'divergingEpoch') ? words.diverging : words.metadata;
  return labelFor(isResponse(message) ? words.responses : words.requests, api) ?? apiLabel(api, isResponse(message));
}
