// Written by `npm run labels` from messages/en/page/chart.ftl.

import english from '../../../../messages/en/page/chart.ftl?raw';
import { labelFile, type Value } from '../label_file';

export const chartWords = labelFile<{
  readonly title: string;
  readonly tabs: Record<'alerts' | 'all', string>;
  readonly introduction: string;
  readonly sampled: string;
  readonly reading: string;
  readonly alwaysZero: string;
  readonly currentValue: (args: { value: Value }) => string;
  readonly goToPeak: (args: { value: Value; time: number }) => string;
  readonly change: (args: { value: Value; time: number }) => string;
}>('chart', english, [
  'currentValue',
  'goToPeak',
  'change',
]);
