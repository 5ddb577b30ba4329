// Which of a story's producers has the send button. acks is fixed for a producer, so sending with another value starts
// a copy of it. To the reader, a producer and its copies are one.

import type { Board, ClientName, ProducerView } from '../../../types/view';
import type { Acks } from './draft';

/** The producer whose card this one shares: the original of a copy, and otherwise itself. */
export function originalOf({ producers }: Board, clients: readonly ClientName[], producer: ProducerView): ProducerView {
  const { copyOf } = clients.find(({ node }) => node === producer.node) ?? {};
  return producers.find(({ node, state }) => node === copyOf && state === undefined) ?? producer;
}

/** A running producer without transactions that is no copy, preferably with these acks. */
export function senderOf(board: Board, clients: readonly ClientName[], acks: Acks): ProducerView | undefined {
  const ordinary = board.producers.filter(
    (it) => it.state === undefined && it.transaction === undefined && originalOf(board, clients, it) === it,
  );
  return ordinary.find((producer) => producer.acks === acks) ?? ordinary[0];
}
