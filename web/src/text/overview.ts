// The summaries of the overview: a grid of brokers by partitions, with one tile for each replica.

import type { TopicView } from '../engine/view';
import { overviewWords as words } from './labels/overview';

/** For example "2 without a leader" and "5 under-replicated". */
function problemCounts(topics: readonly TopicView[]): string[] {
  return (['noLeader', 'underMinIsr', 'underReplicated'] as const).flatMap((problem) => {
    const count = topics.reduce((sum, topic) => sum + topic[problem], 0);
    return count === 0 ? [] : words.troubled({ count })[problem];
  });
}

/** `found` counts the partitions that match the search, and is null without one. */
export function overviewSummary(count: number, found: number | null, topics: readonly TopicView[]): string {
  const partitions = found === null ? words.partitionCount({ count }) : words.found({ found, count });
  return [partitions, ...problemCounts(topics)].join(' · ');
}

export const topicSummary = (topic: TopicView): string => overviewSummary(topic.health.length, null, [topic]);
