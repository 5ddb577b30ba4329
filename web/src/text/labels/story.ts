// Written by `npm run labels` from messages/en/page/story.ftl.

import english from '../../../../messages/en/page/story.ftl?raw';
import { labelFile, type Value } from '../label_file';

export const storyWords = labelFile<{
  readonly introduction: string;
  readonly text: string;
  readonly run: string;
  readonly runKeys: string;
  readonly revert: string;
  readonly openFile: string;
  readonly dropHint: string;
  readonly noErrors: string;
  readonly errorCount: (args: { count: Value }) => string;
  readonly runFailed: string;
  readonly errorLocation: (args: { line: Value; column: Value }) => string;
  readonly loadCurrentRun: string;
  readonly tooLarge: (args: { name: Value; bytes: Value; most: Value }) => string;
  readonly unreadable: (args: { name: Value }) => string;
  readonly fileLoaded: (args: { name: Value }) => string;
  readonly defaultTitle: string;
  readonly suggestions: string;
  readonly suggestionsHint: string;
  readonly syntaxHint: string;
}>('story', english, [
  'errorCount',
  'errorLocation',
  'tooLarge',
  'unreadable',
  'fileLoaded',
]);
