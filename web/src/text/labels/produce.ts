// Written by `npm run labels` from messages/en/page/produce.ftl.

import english from '../../../../messages/en/page/produce.ftl?raw';
import { labelFile, type Value } from '../label_file';

export const produceWords = labelFile<{
  readonly heading: (args: { topic: Value }) => string;
  readonly topic: string;
  readonly key: string;
  readonly value: string;
  readonly partition: string;
  readonly partitionByKey: string;
  readonly moreOptions: string;
  readonly count: string;
  readonly rate: string;
  readonly rateHint: string;
  readonly size: string;
  readonly sizeHint: string;
  readonly headers: string;
  readonly headersHint: string;
  readonly numberingHint: string;
  readonly acks: string;
  readonly acksHint: Record<'none' | 'leader' | 'all', string>;
  readonly send: string;
  readonly noTopic: string;
  readonly noKeyHint: string;
  readonly hashedKeyHint: (args: { partition: Value }) => string;
}>('produce', english, [
  'heading',
  'hashedKeyHint',
]);
