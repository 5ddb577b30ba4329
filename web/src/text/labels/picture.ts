// Written by `npm run labels` from messages/en/page/picture.ftl.

import english from '../../../../messages/en/page/picture.ftl?raw';
import { labelFile, type Value } from '../label_file';

export const pictureWords = labelFile<{
  readonly footer: (args: { story: Value; time: number }) => string;
  readonly title: (args: { story: Value; time: number }) => string;
  readonly outcome: (args: { outcome: Value }) => string;
  readonly clusterSize: (args: { brokers: Value; partitions: Value }) => string;
  readonly titleWithHeadline: (args: { story: Value; time: number; headline: Value }) => string;
}>('picture', english, [
  'footer',
  'title',
  'outcome',
  'clusterSize',
  'titleWithHeadline',
]);
