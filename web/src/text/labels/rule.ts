// Written by `npm run labels` from messages/en/page/rule.ftl.

import english from '../../../../messages/en/page/rule.ftl?raw';
import { labelFile, type Value } from '../label_file';

export const ruleWords = labelFile<{
  readonly title: string;
  readonly source: string;
  readonly switchesHeading: string;
  readonly since: (args: { version: Value }) => string;
  readonly isOff: string;
}>('rule', english, [
  'since',
]);
