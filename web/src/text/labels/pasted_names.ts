// Written by `npm run labels` from messages/en/page/pasted_names.ftl.

import english from '../../../../messages/en/page/pasted_names.ftl?raw';
import { labelFile } from '../label_file';

export const pastedNamesWords = labelFile<{
  readonly warning: string;
  readonly offer: string;
  readonly replace: string;
  readonly keep: string;
  readonly title: string;
}>('pasted_names', english, [
]);
