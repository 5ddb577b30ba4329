// The console's view: a tool with its options, and the story line that prints its output.

import type { ActMark, Board } from '../engine/view';
import type { Tool } from '../text/console';
import { quoted } from '../text/story_line';

export interface OpenConsole {
  tool: Tool;
  /** Null means all topics. */
  topic: string | null;
  /** The producer or consumer that stands for the tool; null means the first one. */
  client: string | null;
  /** The selected option of the tool; empty means its first. */
  option: string;
  /** The status message, such as the result of copying. */
  status: string | null;
}

export const initialConsole: OpenConsole = { tool: 'describe', topic: null, client: null, option: '', status: null };

export function clientsOf(board: Board, tool: Tool): readonly string[] {
  const clients = tool === 'producer' ? board.producers : tool === 'consumer' ? board.consumers : [];
  return clients.map(({ node }) => node);
}

/** The story line that prints the tool's output. Tool `ran` gives '', which prints all commands run so far. Null prints nothing. */
export function printingLine(
  { tool, topic, client, option }: OpenConsole,
  board: Board,
  acts: readonly ActMark[],
): string | null {
  const words = (...some: (string | null)[]) => some.filter((word) => word !== null && word !== '').join(' ');
  const name = client ?? clientsOf(board, tool)[0];
  switch (tool) {
    case 'describe':
    case 'get-offsets':
      return words(tool, topic === null ? null : quoted(topic), option);
    case 'reassign list':
    case 'groups describe':
    case 'kafka-transactions list':
    case 'describe-quorum':
      return words(tool, option);
    case 'reassign verify':
      return hasReassigned(acts) ? tool : null;
    case 'reassign generate': {
      const topics = topic === null ? [...new Set(board.partitions.map(({ topic }) => topic))] : [topic];
      const brokers = board.brokers.map(({ id }) => id).join(',');
      return topics.length === 0 ? null : words(tool, topics.map(quoted).join(' '), `brokers=${brokers}`);
    }
    case 'producer':
    case 'consumer':
      return name === undefined ? null : words('print', name, option);
    case 'typed':
      return null;
    case 'ran':
      return '';
  }
}

/** Whether there is a plan to verify. The engine collects it from the acts so far. */
export function hasReassigned(acts: readonly ActMark[]): boolean {
  return acts.some(({ command }) => command === 'reassign' || command === 'reassign plan');
}
