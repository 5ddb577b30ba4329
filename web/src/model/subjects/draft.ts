// The draft is the content of the produce form: the records that the user is about to send.

import type { ActionRequest, Board, PartitionView, RecordsToSend } from '../../../types/view';
import type { Timeline } from '../../engine/timeline';
import { partitionNumbersOf, userTopicsOf } from './partition_name';

export type Acks = '0' | '1' | 'all';

/** What *Send* may add to the draft: its producer in a playable embed, and a letter as the record's key. */
export type ReadersOptions = Pick<RecordsToSend, 'from' | 'needsLetter'>;

/** It names no producer, because one is chosen when the records are sent. */
export interface Draft extends Omit<RecordsToSend, 'partition' | 'acks' | 'size' | keyof ReadersOptions> {
  partition: 'auto' | number | string;
  acks: Acks;
  size?: string;
}

/** Fits the draft to a run: a missing topic becomes the first topic, and a missing partition becomes `auto`. */
export function fitDraft(draft: Draft, timeline: Timeline): Draft {
  const topics = userTopicsOf(timeline);
  if (!topics.includes(draft.topic)) return { ...draft, topic: topics[0] ?? '', partition: 'auto' };
  // A number was picked from the list. A string was typed, and is left for the engine to validate.
  const isGone =
    typeof draft.partition === 'number' && !partitionNumbersOf(timeline, draft.topic).includes(draft.partition);
  return isGone ? { ...draft, partition: 'auto' } : draft;
}

/**
 * What the stage's *Send* button sends: one record with the draft's key, value and acks. A compacted topic rejects a
 * record without a key, so there it gets one.
 */
export function singleRecordDraft(
  draft: Draft & ReadersOptions,
  { topic, partition, replicas }: PartitionView,
  { acks = draft.acks, byKey = false }: { acks?: Acks; byKey?: boolean },
): Draft & ReadersOptions {
  const needsKey = draft.key === '' && !draft.needsLetter && replicas.some(({ storage }) => storage?.isCompacted);
  const key = needsKey ? 'k1' : draft.key;
  return { ...draft, key, topic, partition: byKey ? 'by-key' : partition, acks, count: '', rate: '', headers: '' };
}

/** With `losesAnswer`, the network drops the leader's response. */
export function produceRequest({ partition, size = '', ...fields }: Draft, losesAnswer = false): ActionRequest {
  return { kind: 'produce', records: { ...fields, partition: String(partition), size }, losesAnswer };
}

/**
 * The key after the draft was sent. A number at its end rises by the count sent, at the same width: order-009,
 * order-010.
 */
export function nextKey({ key, count }: Draft): string {
  const sentCount = BigInt(Number.parseInt(count, 10) || 1);
  return key.replace(/\d+$/, (digits) => String(BigInt(digits) + sentCount).padStart(digits.length, '0'));
}

/** The acks of steady sending, or of the producer that sent last, or else of the first producer. */
export function acksInUse(board: Board | undefined): Acks | undefined {
  if (board?.sending) return board.sending.acks;
  if (board?.freePlay) return board.freePlay.acks ?? undefined;
  // A result's `act` is the position at which its record was sent.
  const lastSendPosition = ({ sends = [] }: Board['producers'][number]) => sends.at(-1)?.act ?? 0;
  const acks = board?.producers.toSorted((a, b) => lastSendPosition(b) - lastSendPosition(a))[0]?.acks;
  return (['0', '1', 'all'] as const).find((value) => value === acks);
}
