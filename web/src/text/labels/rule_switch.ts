// Written by `npm run labels` from messages/en/page/rule_switch.ftl.

import english from '../../../../messages/en/page/rule_switch.ftl?raw';
import { labelFile, type Value } from '../label_file';

export const ruleSwitchWords = labelFile<{
  readonly introduction: string;
  readonly search: string;
  readonly noMatch: string;
  readonly source: (args: { since: Value; source: Value }) => string;
  readonly off: string;
  readonly on: string;
  readonly switchLabel: (args: { name: Value }) => string;
}>('rule_switch', english, [
  'source',
  'switchLabel',
]);
