// Written by `npm run labels` from messages/en/page/branch.ftl.

import english from '../../../../messages/en/page/branch.ftl?raw';
import { labelFile, type Value } from '../label_file';

export const branchWords = labelFile<{
  readonly runCount: (args: { count: Value }) => string;
  readonly ownStory: string;
  readonly originalDescription: string;
  readonly forkedFrom: (args: { from: Value; time: number }) => string;
  readonly fromOtherStory: (args: { title: Value }) => string;
  readonly nameField: (args: { name: Value }) => string;
  readonly isCurrent: string;
  readonly goTo: string;
  readonly goToNamed: (args: { name: Value }) => string;
  readonly compare: string;
  readonly compareTitle: string;
  readonly undo: string;
  readonly redo: string;
  readonly withLaterActs: (args: { acts: Value; origin: Value }) => string;
}>('branch', english, [
  'runCount',
  'forkedFrom',
  'fromOtherStory',
  'nameField',
  'goToNamed',
  'withLaterActs',
]);
