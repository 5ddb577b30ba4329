// Describes the story's next action, for the button that jumps to it.

import { listed, nodeName } from './quantity';

/** Only actions on processes are described. */
export function comingAct(line: string): string | null {
  const [command = '', ...rest] = line.split(/\s+/);
  const verb = coming[command];
  const names = rest.filter((word) => !word.includes('=')).map(nodeName);
  return verb === undefined || names.length === 0
    ? null
    : `${verb} ${names.length > 3 ? `${names.length} processes` : listed(names).replace(/^controller (.*) controller /, 'controllers $1 ')}`;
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
