// The draft is the record that the produce form is about to send.

import type { Board } from '../engine/view';
import type { Acks, Draft } from './intent';
import { isInternal, topicsOf } from './partition_name';

/** Fits the draft to a run: a missing topic becomes the first topic, and a missing partition becomes `auto`. */
export function aimedAt(draft: Draft, partitions: readonly string[]): Draft {
  const topics = topicsOf(partitions.filter((name) => !isInternal(name)));
  if (!topics.includes(draft.topic)) return { ...draft, topic: topics[0] ?? '', partition: 'auto' };
  const isGone = typeof draft.partition === 'number' && !partitions.includes(`${draft.topic}-${draft.partition}`);
  return isGone ? { ...draft, partition: 'auto' } : draft;
}

/** The draft after it was sent. A key that ends in a number rises by the count sent, at the same width: order-009, order-010. */
export function nextDraft(draft: Draft): Draft {
  const sent = BigInt(Number.parseInt(draft.count, 10) || 1);
  const key = draft.key.replace(/\d+$/, (digits) => String(BigInt(digits) + sent).padStart(digits.length, '0'));
  return { ...draft, key };
}

/** The acks of the producer that sent last, or else of the first. */
export function acksInUse(board: Board | undefined): Acks | undefined {
  const lastAct = ({ told = [] }: Board['producers'][number]) => told.at(-1)?.act ?? 0;
  const acks = board?.producers.toSorted((a, b) => lastAct(b) - lastAct(a))[0]?.acks;
  return (['0', '1', 'all'] as const).find((one) => one === acks);
}
