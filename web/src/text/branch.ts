// Texts about branches: the alternative runs that arise when the user acts in the past. Each is named after its first
// action.

import { formatSeconds, plural } from './quantity';

export const branchWords = {
  runCount: (count: number) => `${plural(count, 'run')}. Showing:`,
  /** Stands in for a story's missing title. */
  ownStory: 'A story of this page',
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
