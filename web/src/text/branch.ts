// Texts about branches: the alternative runs that arise when the user acts in the past. Each is named after its first action.

import { formatSeconds, plural } from './quantity';

export const branchWords = {
  runCount: (count: number) => `${plural(count, 'run')}. Showing:`,
  changedStoryTitle: (title: string) => `${title === '' ? 'A story' : title}, changed`,
  originalName: 'original',
  /** Describes the original run, which no action started. */
  originalDescription: 'the story without your actions',
  /** `from` is the name of the parent run, and `time` is in µs. */
  forkedFrom: (from: string, time: number) => `branches from “${from}” at ${formatSeconds(time)} s`,
  /** Follows `forkedFrom`, and counts the actions after the first. */
  laterActs: (acts: number) => (acts === 0 ? '' : `, then ${plural(acts, 'more action')}`),
  fromOtherStory: (title: string) => `from another story: ${title}`,
  nameField: (name: string) => `Name of the run “${name}”`,
  isCurrent: 'on screen',
  goTo: 'Go to it',
  goToNamed: (name: string) => `Go to “${name}” at the same time`,
  compare: 'Compare with',
  compareTitle: 'Switches between the two runs at the same time. Key: \\ in the time bar',
  undo: 'Undo',
  redo: 'Redo',
} as const;

/** A run's name: the `title` that the user gave it, or else its first action. The original run has no `firstAct`. */
export function runName({
  title,
  firstAct,
}: {
  title: string | null;
  firstAct: { label: string; time: number } | null;
}): string {
  if (title !== null) return title;
  return firstAct === null ? branchWords.originalName : `${firstAct.label}, ${formatSeconds(firstAct.time)} s`;
}
