// Written by `npm run labels` from messages/en/page/why.ftl.

import english from '../../../../messages/en/page/why.ftl?raw';
import { labelFile, type Value } from '../label_file';

export const whyWords = labelFile<{
  readonly nothingToAsk: string;
  readonly askAboutHighWatermark: string;
  readonly otherQuestions: string;
  readonly rootCause: string;
  readonly stepsBetween: (args: { count: Value }) => string;
  readonly moreBranches: (args: { count: Value }) => string;
  readonly allCausesApply: string;
}>('why', english, [
  'stepsBetween',
  'moreBranches',
]);
