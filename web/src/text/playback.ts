// Chooses texts about playback: what it skips, what comes next, and what screen readers hear. Times are in µs.

import type { LogLine } from '../engine/explain';
import { type ActView, type Caption, momentLabels } from '../engine/view';
import { labelFor } from './label_file';
import { playbackWords as words } from './labels/playback';
import { say } from './messages';
import { joinWithAnd, nodeName } from './phrases';
import { formatSeconds } from './quantity';
import { translated } from './translation';

/** Summarises a burst of similar events: "24 × connection lost, within 12.6 s". */
export function eventBurstNote(burst: { kind: string; count: number; durationMicros: number }): string {
  const event = translated(momentLabels[burst.kind] ?? burst.kind);
  return words.eventBurst({ count: burst.count, event, micros: burst.durationMicros });
}

/** For example "crash broker 1" or "stop controllers 1 and 2". Null for a command that does not act on processes. */
export function describeProcessAct({ command, processes }: Pick<ActView, 'command' | 'processes'>): string | null {
  return labelFor(words.processActs({ processes: processNames(processes) }), command) ?? null;
}

/** The same act as a moment of the time line, such as "broker 1 crashed". */
export function describeProcessMoment({ command, processes }: Pick<ActView, 'command' | 'processes'>): string | null {
  return labelFor(words.processMoments({ processes: processNames(processes) }), command) ?? null;
}

function processNames(processes: readonly string[]): string {
  if (processes.length > 3) return words.processCount({ count: processes.length });
  const areControllers = processes.length > 1 && processes.every((node) => /^c\d+$/.test(node));
  if (areControllers) return words.controllers({ ids: processes.map((node) => node.slice(1)) });
  return joinWithAnd(processes.map(nodeName));
}

/** What screen readers announce after a step or a pause. Nothing is announced while playing. */
export function spokenMoment(time: number, caption: Caption | null, lines: readonly LogLine[]): string {
  const headline = caption === null ? [] : [`${caption.headline} ${caption.text}`];
  const events = lines.map(({ partition, message }) => (partition === null ? '' : `${partition}: `) + say(message));
  return [`${formatSeconds(time)} s.`, ...headline, ...events].join(' ');
}
