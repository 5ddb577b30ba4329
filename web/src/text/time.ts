// Texts about playback: what is skipped, and why it stopped.

import { momentLabels } from '../engine/view';
import { duration } from './quantity';

/** The note shown while playback skips a wait of `micros` of model time. */
export function folded(micros: number, backwards: boolean): string {
  return `wait shortened: ${duration(micros)} ${backwards ? 'earlier' : 'later'}`;
}

/** Summarises a burst of similar events: "24 × connection lost, within 12.6 s". */
export function crowd({ kind, count, lasts }: { kind: string; count: number; lasts: number }): string {
  const often = `${count} × ${momentLabels[kind] ?? kind}`;
  return lasts === 0 ? often : `${often}, within ${duration(lasts)}`;
}

export const stoppedWords = {
  goThere: 'Go there',
  nothingAtAll: 'Playing stopped: nothing is scheduled any more. Start a process, or produce a record.',
  atItsEnd: 'Playing stopped: a run is limited to one hour of simulated time, or a million steps.',
} as const;
