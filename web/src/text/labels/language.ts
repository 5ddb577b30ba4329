// Written by `npm run labels` from messages/en/page/language.ftl.

import english from '../../../../messages/en/page/language.ftl?raw';
import { labelFile } from '../label_file';

export const languageWords = labelFile<{
  readonly label: string;
  readonly modelMade: string;
}>('language', english, [
]);
