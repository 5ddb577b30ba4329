// Written by `npm run labels` from messages/en/page/link.ftl.

import english from '../../../../messages/en/page/link.ftl?raw';
import { labelFile, type Value } from '../label_file';

export const linkWords = labelFile<{
  readonly damaged: Record<'title' | 'text', string>;
  readonly tooLong: Record<'title' | 'text', string>;
  readonly newerFormat: (args: { version: Value }) => Record<'title' | 'text', string>;
  readonly invalidField: (args: { field: Value }) => Record<'title' | 'text', string>;
  readonly cannotDecompress: Record<'title' | 'text', string>;
  readonly storyUnknown: (args: { name: Value }) => Record<'title' | 'text', string>;
  readonly storyBroken: string;
  readonly slowToPlay: (args: { message: string }) => Record<'title' | 'text', string>;
  readonly sameResult: string;
  readonly otherResult: (args: { isSameVersion: Value }) => string;
  readonly otherVersion: (args: { made: Value; here: Value }) => string;
  readonly storyChanged: string;
  readonly outcome: (args: { isSameOutcome: Value }) => string;
}>('link', english, [
  'newerFormat',
  'invalidField',
  'storyUnknown',
  'slowToPlay',
  'otherResult',
  'otherVersion',
  'outcome',
]);
