// Texts of the overview: a grid of brokers by partitions, with one tile for each replica.

import type { TopicView } from '../engine/view';
import { boardText } from './board';
import { plural } from './quantity';

type Troubles = 'noLeader' | 'underMinIsr' | 'underReplicated';

function troubles(topics: readonly TopicView[]): string {
  const words: [Troubles, string][] = [
    ['noLeader', 'without a leader'],
    ['underMinIsr', boardText.underMinIsr],
    ['underReplicated', boardText.underReplicated],
  ];
  return words
    .map(([trouble, said]) => [topics.reduce((sum, topic) => sum + topic[trouble], 0), said])
    .map(([count, said]) => (count === 0 ? '' : ` · ${count} ${said}`))
    .join('');
}

const { tileSigns: signs } = boardText;

export const overviewText = {
  label: 'All partitions: a row for each broker, a column for each partition',
  find: 'find a partition',
  onlyTroubled: 'only those in trouble',
  summary: (all: number, found: number | null, topics: readonly TopicView[]) =>
    `${found === null ? '' : `${found} of `}${plural(all, 'partition')}${troubles(topics)}`,
  topicSummary: (topic: TopicView) => `${plural(topic.health.length, 'partition')}${troubles([topic])}`,
  /** By the letter that the engine gives each partition in `TopicView.health`. */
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
