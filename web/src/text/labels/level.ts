// Written by `npm run labels` from messages/en/page/level.ftl.

import english from '../../../../messages/en/page/level.ftl?raw';
import { labelFile } from '../label_file';

export const levelWords = labelFile<{
  readonly title: string;
  readonly tabs: Record<'level', string>;
  readonly task: string;
  readonly copies: string;
  readonly startSearch: string;
  readonly refusesWrites: string;
  readonly solved: string;
  readonly closingRemark: string;
}>('level', english, [
]);
