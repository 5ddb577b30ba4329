// Texts of the overview: a grid of brokers by partitions, with one tile for each replica.

import type { TopicView } from '../engine/view';
import { boardText } from './board';
import { plural } from './quantity';

/** For example " · 2 without a leader · 5 under-replicated". */
function problemCounts(topics: readonly TopicView[]): string {
  const countNote = (field: 'noLeader' | 'underMinIsr' | 'underReplicated', label: string = boardText[field]) => {
    const count = topics.reduce((sum, topic) => sum + topic[field], 0);
    return count === 0 ? '' : ` · ${count} ${label}`;
  };
  return countNote('noLeader', 'without a leader') + countNote('underMinIsr') + countNote('underReplicated');
}

const signs = boardText.tileSymbols;

export const overviewText = {
  label: 'All partitions: a row for each broker, a column for each partition',
  find: 'find a partition',
  onlyTroubled: 'only those in trouble',
  /** `found` counts the partitions that match the search, and is null without one. */
  summary: (all: number, found: number | null, topics: readonly TopicView[]) =>
    `${found === null ? '' : `${found} of `}${plural(all, 'partition')}${problemCounts(topics)}`,
  topicSummary: (topic: TopicView) => `${plural(topic.health.length, 'partition')}${problemCounts([topic])}`,
  /** `TopicView.health` has one letter for each partition of the topic. These are the letters' meanings. */
  health: { w: 'all replicas in sync', u: boardText.underReplicated, m: boardText.underMinIsr, n: boardText.noLeader },
  pageRange: (first: number, last: number, total: number) => `${first}–${last} of ${total}`,
  previous: 'Previous partitions',
  next: 'Next partitions',
  leads: (count: number) => `leads ${count}`,
  inSync: (count: number, of: number) => `${count} of ${of} in sync`,
  recordsBehind: (count: number) => `−${count}`,
  legendSummary: 'Pick a partition to see its logs. What the tiles mean',
  legend: `The number is where a log ends. ${signs.leader} leader · ${signs.preferred} preferred leader · ${signs.eligible} may lead (ELR) · ${signs.joining} joining the ISR · partly filled: behind · dashed: out of the ISR · hatched: offline · double frame: its log diverges · wavy line: in trouble`,
} as const;
