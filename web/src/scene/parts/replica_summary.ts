// How tiles and tapes sum up a replica: a short name, a symbol and a description. Pressing it opens its records.

import type { PartitionView, ReplicaView } from '../../../types/view';
import { boardLabels } from '../../text/labels/board';
import { overviewLabels } from '../../text/labels/overview';
import type { Words } from '../../text/words';
import type { Interaction } from '../shape';
import { troubleLabel } from './summary';

export interface Tile {
  partition: PartitionView;
  replica: ReplicaView;
}

export const SYMBOLS = {
  leader: '★',
  believes: '☆',
  eligible: '◇',
  trouble: '!',
  noLeader: '✕',
  diverges: '≠',
  stalled: '‖',
};
export const opening = (partition: string): Interaction => ({ intent: { kind: 'show-logs', partition } });

/** The shortest beginnings that tell the topics apart. Topics whose names begin alike get letters instead. */
export function abbreviationsOf(topics: readonly string[]): Map<string, string> {
  const beginnings = (length: number) => topics.map((topic) => topic.replace(/^_+/, '').slice(0, length));
  const distinct = [1, 2, 3].map(beginnings).find((all) => new Set(all).size === topics.length);
  const letters = (index: number): string =>
    (index < 26 ? '' : letters(Math.floor(index / 26) - 1)) + String.fromCharCode(65 + (index % 26));
  // After a digit, the partition's number would be misread.
  const usable = distinct?.some((beginning) => /\d$|^$/.test(beginning)) ? undefined : distinct;
  return new Map(topics.map((topic, index) => [topic, usable?.[index] ?? letters(index)]));
}

export function describeTile(words: Words, { partition, replica }: Tile): string {
  const labels = boardLabels(words);
  const { broker, behind, membership, logEndOffset: end, preferred, inElr, roleStatus } = replica;
  // `role` is only the broker's own view; `roleStatus` also tells a stale leader from the real one.
  const role = labels.tileRole[roleStatus === 'believes-to-lead' ? 'believes' : replica.role];
  const marks = [role, preferred && labels.preferred, labels.membership[membership], inElr && labels.inElr];
  const facts = { partition: partition.name, broker, marks: marks.filter((mark) => mark !== false), end, behind };
  return [overviewLabels(words).tileDescription(facts), troubleLabel(words, partition)].filter(Boolean).join('; ');
}
