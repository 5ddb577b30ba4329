// Which of a story's producers has the send button. acks is fixed for a producer, so sending with another value starts
// a copy of it. To the reader, a producer and its copies are one.

import type { Board, ClientName, ProducerView } from '../../../types/view';
import type { Acks } from './draft';

/** Whether it is a copy whose original runs, and so shares that one's card. */
export function isCopy({ producers }: Board, clients: readonly ClientName[], producer: ProducerView): boolean {
  const { copyOf } = clients.find(({ node }) => node === producer.node) ?? {};
  return producers.some(({ node, state }) => node === copyOf && state === undefined);
}

/** A producer, and the copies that share its card. */
export function withCopies({ producers }: Board, clients: readonly ClientName[], original: ProducerView) {
  const copies = original.state === undefined ? clients.filter(({ copyOf }) => copyOf === original.node) : [];
  return [original, ...copies.flatMap((copy) => producers.find(({ node }) => node === copy.node) ?? [])];
}

/** A running producer without transactions that is no copy, preferably with these acks. */
export function senderOf(board: Board, clients: readonly ClientName[], acks: Acks): ProducerView | undefined {
  const ordinary = board.producers.filter(
    (it) => it.state === undefined && it.transaction === undefined && !isCopy(board, clients, it),
  );
  return ordinary.find((producer) => producer.acks === acks) ?? ordinary[0];
}
