// Written by `npm run labels` from messages/en/page/legend.ftl.

import english from '../../../../messages/en/page/legend.ftl?raw';
import { labelFile } from '../label_file';

export const legendWords = labelFile<{
  readonly title: string;
  readonly meanings: Record<'safe' | 'unsafe' | 'epoch' | 'lost' | 'flag' | 'fetch' | 'ring' | 'distance' | 'gauge' | 'split' | 'earlier', string>;
}>('legend', english, [
]);
