// Writes the story lines that add a group member or a transactional producer with one click, and finds unused names for new things.

import type { Timeline } from '../engine/timeline';
import type { ActMark, Board, GroupView } from '../engine/view';
import { quoted } from '../text/story_line';
import { topicsOf, userTopicsOf } from './partition_name';
import { nodesOf } from './target';

interface Situation {
  board: Board;
  isFreePlay: boolean;
  timeline: Pick<Timeline, 'acts' | 'partitions'>;
}

/** The first of `stem-1`, `stem-2`, … that is not taken. */
export function unusedName(stem: string, taken: readonly string[]): string {
  let number = 1;
  while (taken.includes(`${stem}-${number}`)) number += 1;
  return `${stem}-${number}`;
}

/** The name of a client that was closed stays taken, so the acts are searched too. */
export function freeClientName({ board, acts }: { board: Board; acts: readonly ActMark[] }, stem: string): string {
  const namesInActs = acts.flatMap(({ processes }) => processes);
  return unusedName(stem, [...nodesOf(board.producers, board.consumers), ...namesInActs]);
}

/** In free play, the line that slows a new client like the others, so that its messages can be seen. */
const slowingLine = ({ isFreePlay }: Situation, name: string) => (isFreePlay ? `slow ${name} by=80ms\n` : '');

/** Lines that add a member to `group`, reading the same topics. Without a group, they start one on the first topic. Null without topics. */
export function addMemberLines(situation: Situation, group?: GroupView): string | null {
  const { board, timeline } = situation;
  const groupTopics = topicsOf(group?.offsets.map(({ partition }) => partition) ?? []);
  const topics = groupTopics.length > 0 ? groupTopics : userTopicsOf(timeline.partitions).slice(0, 1);
  if (topics.length === 0) return null;
  const name = freeClientName({ board, ...timeline }, 'member');
  const existingMember = board.consumers.find(({ node }) => node === group?.members[0]?.node);
  const settings = [
    `group.id=${quoted(group?.name ?? 'billing')}`,
    `group.protocol=${group?.protocol ?? 'consumer'}`,
    `isolation.level=${existingMember?.isolation ?? 'read_committed'}`,
    'auto.offset.reset=earliest',
  ];
  return `consumer ${name} ${settings.join(' ')}\n${slowingLine(situation, name)}subscribe ${topics.join(' ')} by=${name}`;
}

export function addTransactionalProducerLines(situation: Situation): string {
  const name = freeClientName({ board: situation.board, ...situation.timeline }, 'writer');
  return `producer ${name} transactional.id=${name}\n${slowingLine(situation, name)}transaction begin ${name}`;
}
