// Written by `npm run labels` from messages/en/page/picture_limit.ftl.

import english from '../../../../messages/en/page/picture_limit.ftl?raw';
import { labelFile, type Value } from '../label_file';

export const pictureLimitWords = labelFile<{
  readonly tooManyCaptions: (args: { most: Value }) => string;
  readonly gifTooLong: (args: { seconds: Value; most: Value }) => string;
  readonly tooManyPixels: (args: { width: Value; height: Value; millions: Value }) => string;
}>('picture_limit', english, [
  'tooManyCaptions',
  'gifTooLong',
  'tooManyPixels',
]);
