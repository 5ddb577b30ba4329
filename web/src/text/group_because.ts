// Why a consumer group lags, rebalances or cannot commit, as sentences.

import type { GroupFact } from '../engine/view';
import { errorSentence } from './error_code';
import { rebalanceCause } from './group_events';
import { duration, listed, plural } from './quantity';

export function groupFactSentence(fact: GroupFact): string {
  switch (fact.kind) {
    case 'lag':
      return lag(fact);
    case 'only-markers':
      return 'Only transaction markers lie between the two. No application sees them: a commit of the last record’s offset + 1 stays behind them, a commit of the position does not.';
    case 'pending-in-transaction':
      return `A transaction has committed offset ${fact.offset}. That counts once its marker is in __consumer_offsets; until then a new owner is told to wait.`;
    case 'nobody-reads':
      return fact.members === 0
        ? `The group has no members, so nobody reads ${fact.partition}.`
        : `The group has ${plural(fact.members, 'member')}, and ${fact.partition} is assigned to none.`;
    case 'reads':
      return `It is assigned to ${fact.consumer}${fact.position === null ? '' : `, whose position is ${fact.position}`}.`;
    case 'next-commit':
      return fact.dueIn === null
        ? `${fact.consumer} commits only when its application says so (enable.auto.commit=false).`
        : `${fact.consumer} commits its positions in ${duration(fact.dueIn)} (auto.commit.interval.ms).`;
    case 'committing':
      return `${fact.consumer} needs its coordinator’s answer to commit.`;
    case 'committed':
      return `The last commit of ${fact.consumer} succeeded.`;
    case 'commit-failed':
      return `The last commit of ${fact.consumer} failed with ${fact.exception}. ${errorSentence(fact.error)}`;
    case 'is':
      return fact.state === null
        ? `No coordinator knows group ${fact.group} at the moment.`
        : `Group ${fact.group} is ${fact.state} in epoch ${fact.epoch}, with ${plural(fact.members, 'member')}.`;
    case 'last-change':
      return `Its last change was ${duration(fact.ago)} ago: ${rebalanceCause(fact.cause, fact.member)}.`;
    case 'initial-delay':
      return `It was empty, so the coordinator waits another ${duration(fact.endsIn)} for more members (group.initial.rebalance.delay.ms).`;
    case 'waits-for':
      return fact.toGiveUp.length === 0
        ? `The coordinator waits for a ${fact.api} from ${fact.consumer}.`
        : `The coordinator waits for ${fact.consumer} to give up ${listed(fact.toGiveUp)}.`;
    case 'abandoned':
      return `The coordinator still counts an earlier membership of ${fact.consumer}, for which nobody sends heartbeats.`;
    case 'session-ends':
      return `The session of ${fact.consumer} ends in ${duration(fact.endsIn)}. Then its partitions go to the other members.`;
    case 'next-heartbeat':
      return `${fact.consumer} sends its next heartbeat in ${duration(fact.dueIn)}.`;
    case 'not-polling':
      return `The application of ${fact.consumer} does not call poll().${fact.leavesIn === null ? '' : ` It leaves the group in ${duration(fact.leavesIn)} (max.poll.interval.ms).`}`;
    case 'throws':
      return `poll() of ${fact.consumer} throws ${fact.exception}.`;
    case 'not-fetching':
      return ['stable', 'unsubscribed'].includes(fact.phase)
        ? `${fact.consumer} asks its coordinator for the committed offsets.`
        : `${fact.consumer} is joining its group, and reads nothing meanwhile.`;
    case 'spare':
      return `${fact.consumer} has no partition: each goes to one member, and there are not enough for all.`;
    case 'lives-in':
      return `Group ${fact.group} lives in ${fact.partition}. Its leader is the coordinator, and answers when all it wrote is replicated.`;
    case 'partition-missing':
      return `__consumer_offsets lacks the group’s partition. The brokers expect ${plural(fact.partitions, 'partition')} (offsets.topic.num.partitions).`;
    case 'loading':
      return `Broker ${fact.broker} has just been elected, and still reads that log.`;
    case 'seeks-coordinator':
      return `${fact.consumer} knows no coordinator, and asks a broker for it.`;
  }
}

function lag({ group, partition, committed, highWatermark }: Extract<GroupFact, { kind: 'lag' }>): string {
  if (committed === null) return `Group ${group} has committed no offset of ${partition}, so tools show no lag.`;
  const has = `Group ${group} has committed offset ${committed} of ${partition}`;
  return highWatermark === null
    ? `${has}. Without a leader its lag is not known.`
    : `${has}, and the high watermark is ${highWatermark}. The lag is the difference, ${highWatermark - committed}.`;
}
