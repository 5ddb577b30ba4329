// What happened in a consumer group, as sentences.

import type { Event } from '../engine/view';
import { errorSentence } from './error_code';
import { plural } from './quantity';

type GroupEventKind =
  | `group-${string}`
  | `poll-${string}`
  | 'assignment-changed'
  | 'member-starts'
  | 'offset-committed'
  | 'commit-failed';

export function groupEventSentence(event: Extract<Event, { kind: GroupEventKind }>): string {
  switch (event.kind) {
    case 'group-loaded':
      return `Broker ${event.broker} became the coordinator of group ${event.group}. It read the offsets and ${plural(event.members, 'member')} from its log.`;
    case 'group-rebalances':
      return `Group ${event.group} has to rebalance: ${rebalanceCause(event.cause, event.member)}.`;
    case 'group-state-changed':
      return `Group ${event.group} became ${event.state}, in epoch ${event.epoch}.`;
    case 'assignment-changed': {
      if (event.lost) return `${event.consumer} dropped ${event.revoked}: it is no member any more.`;
      const parts = [event.revoked && `gave up ${event.revoked}`, event.gained && `was given ${event.gained}`];
      return `${event.consumer} ${parts.filter(Boolean).join(' and ')}.`;
    }
    case 'member-starts':
      return event.offset < 0
        ? `${event.consumer} found no committed offset of ${event.partition}, so auto.offset.reset decides where it begins.`
        : `${event.consumer} began ${event.partition} at its group's committed offset, ${event.offset}.`;
    case 'offset-committed':
      return `Group ${event.group} committed offset ${event.offset} of ${event.partition}. Whoever gets the partition next begins there.`;
    case 'commit-failed':
      return `A commit of ${event.consumer} failed with ${event.exception}. ${errorSentence(event.error)}`;
    case 'poll-interval-exceeded':
      return `${event.consumer} left group ${event.group}: its application had not called poll() for max.poll.interval.ms.`;
    case 'poll-failed':
      return `poll() of ${event.consumer} threw ${event.exception}.`;
  }
}

const causes: Record<string, string> = {
  joined: 'joined',
  rejoined: 'asked for a new assignment',
  left: 'left',
  'session-expired': 'sent no heartbeat for a whole session and was removed',
  'too-slow': 'did not do its part within max.poll.interval.ms and was removed',
  'topics-changed': 'the partitions of its topics changed',
  'write-failed': 'its assignment was not replicated in __consumer_offsets',
};

export function rebalanceCause(cause: string, member: string | null): string {
  return [member, causes[cause] ?? cause].filter(Boolean).join(' ');
}
