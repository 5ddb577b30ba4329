// Written by `npm run labels` from messages/en/page/story_file.ftl.

import english from '../../../../messages/en/page/story_file.ftl?raw';
import { labelFile, type Value } from '../label_file';

export const storyFileWords = labelFile<{
  readonly httpError: (args: { address: Value; status: Value }) => string;
  readonly foundWebPage: (args: { address: Value }) => string;
  readonly unreachable: (args: { address: Value }) => string;
}>('story_file', english, [
  'httpError',
  'foundWebPage',
  'unreachable',
]);
