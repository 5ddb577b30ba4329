// Written by `npm run labels` from messages/en/page/course.ftl.

import english from '../../../../messages/en/page/course.ftl?raw';
import { labelFile, type Value } from '../label_file';

export const courseWords = labelFile<{
  readonly title: string;
  readonly introduction: string;
  readonly start: (args: { title: Value }) => string;
  readonly resume: (args: { title: Value }) => string;
  readonly doneCount: (args: { done: Value; all: Value }) => string;
  readonly kinds: Record<'story' | 'challenge' | 'search', string>;
  readonly predict: string;
  readonly isDone: string;
  readonly solvedIn: (args: { moves: Value }) => string;
  readonly predicted: (args: { right: Value; all: Value }) => string;
  readonly levelNumber: (args: { chapter: Value; level: Value; levels: Value }) => string;
  readonly levels: string;
  readonly previous: string;
  readonly skip: string;
  readonly unknownLevel: (args: { name: Value }) => string;
  readonly storedLocally: string;
  readonly notStored: string;
  readonly moveProgress: string;
  readonly linkLabel: string;
  readonly progressAdded: (args: { count: Value }) => string;
  readonly badLink: Record<'damaged' | 'newer', string>;
  readonly storageProblems: Record<'damaged' | 'newer' | 'refused', string>;
  readonly backUp: string;
}>('course', english, [
  'start',
  'resume',
  'doneCount',
  'solvedIn',
  'predicted',
  'levelNumber',
  'unknownLevel',
  'progressAdded',
]);
