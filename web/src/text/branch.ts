// Texts about branches: the alternative runs that arise when the user acts in the past. Each is named after its first action.

import { clock, plural } from './quantity';

export const branchWords = {
  runs: (count: number) => `${plural(count, 'run')}. Showing:`,
  changed: (title: string) => `${title === '' ? 'A story' : title}, changed`,
  asTold: 'original',
  /** Describes the original run, which no action started. */
  first: 'the story without your actions',
  /** Says at which time (µs) a run branches from the run named `from`. */
  parts: (from: string, time: number) => `branches from “${from}” at ${clock(time)} s`,
  more: (acts: number) => (acts === 0 ? '' : `, then ${plural(acts, 'more action')}`),
  ofStory: (title: string) => `from another story: ${title}`,
  name: (name: string) => `Name of the run “${name}”`,
  here: 'on screen',
  goTo: 'Go to it',
  goToNamed: (name: string) => `Go to “${name}” at the same time`,
  compare: 'Compare with',
  compareTitle: 'Switches between the two runs at the same time. Key: \\ in the time bar',
  undo: 'Undo',
  redo: 'Redo',
} as const;

/** The name that the user gave, or else the action that started the branch. */
export function runName({ title, act }: { title: string | null; act: { label: string; time: number } | null }): string {
  if (title !== null) return title;
  return act === null ? branchWords.asTold : `${act.label}, ${clock(act.time)} s`;
}
