// The console shows the output of one of Kafka's tools. This file holds the chosen tool with its options, and gets its
// output from the engine through a story line. Two choices are not Kafka's tools: `typed` is the command prompt, and
// `ran` lists the past commands.

import { isStoryError, type Session } from '../../engine/engine';
import type { Printed } from '../../engine/explain';
import type { ActView, Board } from '../../engine/view';
import type { Tool } from '../../text/console';
import { nodesOf } from '../subjects/target';

export interface OpenConsole {
  tool: Tool;
  /** Null means all topics. */
  topic: string | null;
  /** For the console producer or consumer: the client of the run whose output is shown; null means the first one. */
  client: string | null;
  /** The selected option of the tool; empty means its first. */
  option: string;
  /** The status message, such as the result of copying. */
  status: string | null;
}

export const initialConsole: OpenConsole = { tool: 'describe', topic: null, client: null, option: '', status: null };

export function clientsOf(board: Board, tool: Tool): readonly string[] {
  if (tool === 'producer') return nodesOf(board.producers);
  return tool === 'consumer' ? nodesOf(board.consumers) : [];
}

/** The output at the board's position. Empty if the tool is asked about something that does not exist there. */
export function consoleOutputOf(
  openConsole: OpenConsole,
  session: Session,
  board: Board,
  acts: readonly ActView[],
): Printed[] {
  const pastActs = acts.filter(({ position }) => position <= board.position);
  const line = printingLine(openConsole, session, board, pastActs);
  try {
    return line === undefined ? [] : session.printAt(board.position, line);
  } catch (error) {
    if (isStoryError(error)) return [];
    throw error;
  }
}

/**
 * The story line that prints the tool's output, if there is one. For '' the engine prints all commands run so
 * far.
 */
function printingLine({ tool, topic, client, option }: OpenConsole, session: Session, board: Board, acts: ActView[]) {
  if (tool === 'ran') return '';
  if (tool === 'typed' || (tool === 'reassign verify' && !hasReassigned(acts))) return undefined;
  if (tool !== 'producer' && tool !== 'consumer')
    return session.actionLines(board.position, { kind: 'run-tool', command: tool, topic, option });
  const name = client ?? clientsOf(board, tool)[0];
  return name && session.actionLines(board.position, { kind: 'print-client', client: name, option });
}

/** Whether there is a reassignment for `reassign verify` to check. The engine finds its plan in these acts. */
export function hasReassigned(acts: readonly ActView[]): boolean {
  return acts.some(({ command }) => command === 'reassign' || command === 'reassign plan');
}
