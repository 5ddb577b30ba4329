// Written by `npm run labels` from messages/en/page/metric.ftl.

import english from '../../../../messages/en/page/metric.ftl?raw';
import { labelFile } from '../label_file';

export const metricWords = labelFile<{
  readonly title: string;
  readonly note: string;
}>('metric', english, [
]);
