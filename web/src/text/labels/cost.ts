// Written by `npm run labels` from messages/en/page/cost.ftl.

import english from '../../../../messages/en/page/cost.ftl?raw';
import { labelFile, type Value } from '../label_file';

export const costWords = labelFile<{
  readonly latencyTitle: string;
  readonly latencyColumns: Record<'acks' | 'records' | 'shortest' | 'median' | 'longest', string>;
  readonly latencyNote: string;
  readonly noLatencies: string;
  readonly bytesTitle: string;
  readonly byteColumns: Record<'broker' | 'onDisk' | 'flushed' | 'fromProducers' | 'fromLeaders' | 'toFollowers' | 'toConsumers', string>;
  readonly bytesNote: string;
  readonly replicaSizes: string;
  readonly sizeColumns: Record<'partition' | 'broker' | 'bytes' | 'flushed', string>;
  readonly moreReplicas: (args: { count: Value }) => string;
}>('cost', english, [
  'moreReplicas',
]);
