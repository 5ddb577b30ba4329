// Written by `npm run labels` from messages/en/page/phrase.ftl.

import english from '../../../../messages/en/page/phrase.ftl?raw';
import { labelFile, type Value } from '../label_file';

export const phraseWords = labelFile<{
  readonly duration: (args: { micros: number }) => string;
  readonly offsets: (args: { first: number; count: number }) => string;
  readonly list: (args: { items: Value }) => string;
  readonly nodes: (args: { names: string | readonly string[] }) => string;
  readonly capitalNodes: (args: { names: string | readonly string[] }) => string;
  readonly allOf: (args: { items: readonly (number | string)[] }) => string;
}>('phrase', english, [
  'duration',
  'offsets',
  'list',
  'nodes',
  'capitalNodes',
  'allOf',
]);
