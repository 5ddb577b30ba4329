// Texts about playback: what it skips, what comes next, why it stopped, and what screen readers hear. Times are in µs.

import type { LogLine } from '../engine/explain';
import { type ActView, type Caption, momentLabels } from '../engine/view';
import { say } from './messages';
import { formatDuration, formatSeconds, joinWithAnd, nodeName } from './quantity';

/** The note shown while playback skips a wait. */
export function shortenedWaitNote(micros: number, backwards: boolean): string {
  return `wait shortened: ${formatDuration(micros)} ${backwards ? 'earlier' : 'later'}`;
}

/** Summarises a burst of similar events: "24 × connection lost, within 12.6 s". */
export function eventBurstNote(burst: { kind: string; count: number; durationMicros: number }): string {
  const events = `${burst.count} × ${momentLabels[burst.kind] ?? burst.kind}`;
  return burst.durationMicros === 0 ? events : `${events}, within ${formatDuration(burst.durationMicros)}`;
}

/** The notes that say why playback has stopped by itself. */
export const idleStopWords = {
  nothingScheduled: 'Playing stopped: nothing is scheduled any more. Start a process, or produce a record.',
  runLimitReached: 'Playing stopped: a run is limited to one hour of simulated time, or a million steps.',
  clusterAtRest: 'The cluster has come to rest. Play shows its heartbeats and idle fetches.',
  nextTimer: 'Next timer:',
  goToTimer: 'Go there',
} as const;

/** The verb for each story command that acts on processes. The build translates the values, but not the keys. */
const processVerbs: Record<string, string> = {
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

/** For example "crash broker 1" or "stop controllers 1 and 2". Null for a command that is not in `processVerbs`. */
export function describeProcessAct({ command, processes }: Pick<ActView, 'command' | 'processes'>): string | null {
  const verb = processVerbs[command];
  // Shortens "controller 1 and controller 2". `as const` tells the translation build that the string is not a text.
  const names = joinWithAnd(processes.map(nodeName)).replace(
    /^controller (.*) controller /,
    'controllers $1 ' as const,
  );
  return verb === undefined ? null : `${verb} ${processes.length > 3 ? `${processes.length} processes` : names}`;
}

/** What screen readers announce after a step or a pause. Nothing is announced while playing. */
export function spokenMoment(time: number, caption: Caption | null, lines: readonly LogLine[]): string {
  const headline = caption === null ? [] : [`${caption.headline} ${caption.text}`];
  const events = lines.map(({ partition, message }) => (partition === null ? '' : `${partition}: `) + say(message));
  return [`${formatSeconds(time)} s.`, ...headline, ...events].join(' ');
}
