// What happened in transactions, as sentences.

import type { Event } from '../engine/view';
import { errorSentence } from './error_code';

type TxnEvent = Extract<Event, { kind: `txn-${string}` }>;

const returned: Record<string, string> = {
  initTransactions: 'It has its epoch, and earlier producers with its transactional.id are fenced.',
  beginTransaction: 'No broker knows of it yet.',
  sendOffsetsToTransaction: 'The offsets count for the group only if the transaction commits.',
  commitTransaction: 'The commit is final. Readers see it as each partition gets its marker.',
  abortTransaction: 'What it wrote stays in the logs, and read_committed leaves it out.',
};

const thrown: Record<string, string> = {
  TimeoutException: 'max.block.ms is over. The request goes on and may still succeed.',
  IllegalStateException: 'The call is not allowed in the producer’s present state.',
};

const states: Record<string, string> = {
  Empty: 'Only this epoch may write.',
  Ongoing: 'It now knows which partitions will need a marker.',
  PrepareCommit: 'The commit is final; the markers follow.',
  PrepareAbort: 'The abort is final; the markers follow.',
};

export function txnSentence(event: TxnEvent): string {
  switch (event.kind) {
    case 'txn-call-ended': {
      const call = `${event.producer}: ${event.method}()`;
      if (event.exception === null) return `${call} returned. ${returned[event.method] ?? ''}`;
      const reason = event.error === null ? (thrown[event.exception] ?? '') : errorSentence(event.error);
      return `${call} threw ${event.exception}. ${reason}`;
    }
    case 'txn-state-changed': {
      const recorded = `Broker ${event.broker}, the coordinator, recorded ${event.id} as ${event.state} in producer epoch ${event.epoch}.`;
      if (event.expired) return `${recorded} It had been open for longer than transaction.timeout.ms.`;
      if (event.fenced) return `${recorded} Another producer has claimed the transactional.id.`;
      return `${recorded} ${states[event.state] ?? 'Every partition has its marker.'}`;
    }
    case 'txn-marker-written':
      return `Offset ${event.offset} is ${event.committed ? 'a commit' : 'an abort'} marker. It ends the transaction in ${event.partition} once the high watermark has passed it.`;
    case 'txn-markers-resumed':
      return `Broker ${event.broker}, the new coordinator, found ${event.id} as ${event.state} in its log and sends the markers.`;
    case 'txn-not-verified':
      return `Broker ${event.broker} could not confirm that ${event.partition} is in the transaction of ${event.id}. ${errorSentence(event.error)}`;
  }
}
