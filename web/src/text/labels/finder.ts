// Written by `npm run labels` from messages/en/page/finder.ftl.

import english from '../../../../messages/en/page/finder.ftl?raw';
import { labelFile, type Value } from '../label_file';

export const finderWords = labelFile<{
  readonly title: string;
  readonly search: string;
  readonly placeholder: string;
  readonly examples: Record<'lost' | 'duplicate' | 'restart' | 'slow' | 'isr', string>;
  readonly examplesLabel: string;
  readonly otherGroup: string;
  readonly isOpen: string;
  readonly storyLength: (args: { steps: Value; minutes: Value }) => string;
  readonly resultCount: (args: { count: Value }) => string;
  readonly noMatch: (args: { query: Value }) => string;
}>('finder', english, [
  'storyLength',
  'resultCount',
  'noMatch',
]);
