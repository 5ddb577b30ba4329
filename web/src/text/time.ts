// Texts about playback: what is skipped, and why it stopped.

import { momentLabels } from '../engine/view';
import { formatDuration } from './quantity';

/** The note shown while playback skips a wait of `micros` of model time. */
export function shortenedWaitNote(micros: number, backwards: boolean): string {
  return `wait shortened: ${formatDuration(micros)} ${backwards ? 'earlier' : 'later'}`;
}

/** Summarises a burst of similar events: "24 × connection lost, within 12.6 s". */
export function crowd({ kind, count, durationMicros }: { kind: string; count: number; durationMicros: number }): string {
  const often = `${count} × ${momentLabels[kind] ?? kind}`;
  return durationMicros === 0 ? often : `${often}, within ${formatDuration(durationMicros)}`;
}

export const stoppedWords = {
  goThere: 'Go there',
  nothingAtAll: 'Playing stopped: nothing is scheduled any more. Start a process, or produce a record.',
  atItsEnd: 'Playing stopped: a run is limited to one hour of simulated time, or a million steps.',
} as const;
