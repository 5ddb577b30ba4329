// Writes the story lines that add a group member or a transactional producer with one click, and finds unused names for
// new things.

import type { Timeline } from '../engine/timeline';
import type { ActView, Board, GroupView } from '../engine/view';
import { quoted } from '../text/story_line';
import { topicsOf, userTopicsOf } from './subjects/partition_name';
import { nodesOf } from './subjects/target';

interface RunOnScreen {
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
export function unusedClientName({ board, acts }: { board: Board; acts: readonly ActView[] }, stem: string): string {
  const namesInActs = acts.flatMap(({ processes }) => processes);
  return unusedName(stem, [...nodesOf(board.producers, board.consumers), ...namesInActs]);
}

/** In free play, the line that slows a new client like the others, so that its messages can be seen. */
const slowingLine = ({ isFreePlay }: RunOnScreen, name: string) => (isFreePlay ? `slow ${name} by=80ms\n` : '');

/**
 * Lines that add a member to `group`, reading the same topics. Without a group, they start one on the first topic. Null
 * without topics.
 */
export function addMemberLines(run: RunOnScreen, group?: GroupView): string | null {
  const { board, timeline } = run;
  const groupTopics = topicsOf(group?.offsets.map(({ partition }) => partition) ?? []);
  const topics = groupTopics.length > 0 ? groupTopics : userTopicsOf(timeline.partitions).slice(0, 1);
  if (topics.length === 0) return null;
  const name = unusedClientName({ board, ...timeline }, 'member');
  const existingMember = board.consumers.find(({ node }) => node === group?.members[0]?.node);
  const settings = [
    `group.id=${quoted(group?.name ?? 'billing')}`,
    `group.protocol=${group?.protocol ?? 'consumer'}`,
    `isolation.level=${existingMember?.isolation ?? 'read_committed'}`,
    'auto.offset.reset=earliest',
  ];
  return `consumer ${name} ${settings.join(' ')}\n${slowingLine(run, name)}subscribe ${topics.join(' ')} by=${name}`;
}

export function addTransactionalProducerLines(run: RunOnScreen): string {
  const name = unusedClientName({ board: run.board, ...run.timeline }, 'writer');
  return `producer ${name} transactional.id=${name}\n${slowingLine(run, name)}transaction begin ${name}`;
}
