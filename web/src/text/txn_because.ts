// Sentences for the facts about transactions in the answer to a "why?".

import type { TxnFact } from '../engine/view';
import { errorSentence } from './error_code';
import { duration, plural } from './quantity';

export function txnFactSentence(fact: TxnFact): string {
  switch (fact.kind) {
    case 'last-stable-offset':
      return fact.lastStableOffset < fact.highWatermark
        ? `read_committed consumers stop at ${fact.lastStableOffset}, although the high watermark is ${fact.highWatermark}.`
        : `The last stable offset is the high watermark, ${fact.highWatermark}: every transaction below it is decided.`;
    case 'at-coordinator':
      return `Broker ${fact.coordinator} coordinates ${fact.transactionalId}, and has it as ${fact.state} in producer epoch ${fact.epoch}.`;
    case 'holds': {
      const id = fact.transactionalId === null ? '' : ` (transactional.id ${fact.transactionalId})`;
      return `The transaction that begins at offset ${fact.firstOffset} belongs to producer id ${fact.producerId}${id}.`;
    }
    case 'ongoing':
      return fact.timesOutIn > 0
        ? `Its producer has neither committed nor aborted. transaction.timeout.ms is over in ${duration(fact.timesOutIn)}; the coordinator aborts it at its first check after that.`
        : 'transaction.timeout.ms is over. The coordinator aborts it at its next check, if it can write to __transaction_state.';
    case 'marker-pending':
      return `Broker ${fact.coordinator}, the coordinator, has decided to ${fact.commits ? 'commit' : 'abort'}. It sends the marker until ${fact.partition} has it, and no new transaction of this id begins before that.`;
    case 'marker-not-replicated':
      return 'Its marker is in the leader’s log, and counts once the high watermark has passed it.';
    case 'hangs':
      return `It hangs: no coordinator will send a marker, so no time-out ends it. An operator can: kafka-transactions abort --topic ${fact.topic} --partition ${fact.partition} --start-offset ${fact.firstOffset}.`;
    case 'left-out':
      return fact.isMarker
        ? `Offset ${fact.offset} is a transaction’s marker. ${fact.consumer} went past it; no application is given one.`
        : `Offset ${fact.offset} belongs to an aborted transaction. ${fact.consumer} fetched it and left it out (isolation.level=read_committed).`;
    case 'call-blocks':
      return `${fact.producer} is blocked in ${fact.method}(), for at most another ${duration(fact.endsIn)} (max.block.ms).`;
    case 'must-repeat':
      return `${fact.method}() of ${fact.producer} has timed out. Its application must call it again before anything else.`;
    case 'in-error':
      return `${fact.producer} can only ${fact.isFatal ? 'be closed' : 'abort its transaction'}. ${errorSentence(fact.error)}`;
    case 'coordinated-in':
      return `The coordinator of ${fact.key} is the leader of ${fact.partition}, and must replicate each change there.`;
    case 'no-internal-topic':
      return `${fact.topic} does not exist yet. It is created on first use with ${plural(fact.replicationFactor, 'replica')}, and the cluster has ${plural(fact.brokers, 'broker')}.`;
    case 'awaits-verification':
      return `This is the transaction’s first write to the partition, so broker ${fact.broker} asks the coordinator of ${fact.transactionalId} first.`;
    case 'not-verified':
      return `The leader could not confirm that the partition is in the transaction; its ISR is not the cause. ${errorSentence(fact.error)}`;
    case 'state-not-replicated':
      return `Broker ${fact.coordinator} has written ${fact.state} to ${fact.partition}, and answers when the high watermark has passed it.`;
  }
}
