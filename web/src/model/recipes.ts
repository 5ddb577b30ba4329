// Story lines for things that take several commands, so that one click does them.

import type { Timeline } from '../engine/timeline';
import type { Board, GroupView } from '../engine/view';
import { quoted } from '../text/story_line';
import { isInternal, topicsOf } from './partition_name';

interface Situation {
  board: Board;
  /** Whether the run is free play. */
  isFreePlay: boolean;
  timeline: Pick<Timeline, 'acts' | 'partitions'>;
}

export function freeName(stem: string, taken: readonly string[]): string {
  let number = 1;
  while (taken.includes(`${stem}-${number}`)) number += 1;
  return `${stem}-${number}`;
}

/** The name of a client that was closed stays taken, so the acts are searched too. */
export function freeClientName({ board, acts }: { board: Board; acts: Timeline['acts'] }, stem: string): string {
  const clients = [...board.producers, ...board.consumers].map(({ node }) => node);
  return freeName(stem, [...clients, ...acts.flatMap(({ processes }) => processes)]);
}

/** In free play, the line that slows a new client like the others, so that its messages can be seen. */
const slowed = ({ isFreePlay: live }: Situation, name: string) => (live ? `slow ${name} by=80ms\n` : '');

/** Lines that add a member to `group`, reading the same topics. Without a group, they start one that reads the first topic. */
export function addMemberLines(situation: Situation, group?: GroupView): string | null {
  const { board, timeline } = situation;
  const read = topicsOf(group?.offsets.map(({ partition }) => partition) ?? []);
  const topics = read.length > 0 ? read : topicsOf(timeline.partitions.filter((name) => !isInternal(name))).slice(0, 1);
  if (topics.length === 0) return null;
  const name = freeClientName({ board, ...timeline }, 'member');
  const peer = board.consumers.find(({ node }) => node === group?.members[0]?.node);
  const settings = [
    `group.id=${quoted(group?.name ?? 'billing')}`,
    `group.protocol=${group?.protocol ?? 'consumer'}`,
    `isolation.level=${peer?.isolation ?? 'read_committed'}`,
    'auto.offset.reset=earliest',
  ];
  return `consumer ${name} ${settings.join(' ')}\n${slowed(situation, name)}subscribe ${topics.join(' ')} by=${name}`;
}

export function addTransactionalProducerLines(situation: Situation): string {
  const name = freeClientName({ board: situation.board, ...situation.timeline }, 'writer');
  return `producer ${name} transactional.id=${name}\n${slowed(situation, name)}transaction begin ${name}`;
}
