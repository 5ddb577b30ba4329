// Describes the story's next action, for the button that jumps to it.

import type { ActMark } from '../engine/view';
import { joinWithAnd, nodeName } from './quantity';

/** For example "crash broker 1" or "stop controllers 1 and 2". Null for a command that is not in `coming`. */
export function comingAct({ command, processes }: Pick<ActMark, 'command' | 'processes'>): string | null {
  const verb = coming[command];
  const names = joinWithAnd(processes.map(nodeName)).replace(/^controller (.*) controller /, 'controllers $1 ' as const);
  return verb === undefined ? null : `${verb} ${processes.length > 3 ? `${processes.length} processes` : names}`;
}

const coming: Record<string, string> = {
  crash: 'crash',
  stop: 'stop',
  start: 'start',
  pause: 'pause',
  resume: 'resume',
  isolate: 'isolate',
  roll: 'restart',
  'power-loss': 'power loss of',
  'lose-disk': 'lose the disk of',
};
