// Written by `npm run labels` from messages/en/page/setting.ftl.

import english from '../../../../messages/en/page/setting.ftl?raw';
import { labelFile, type Value } from '../label_file';

export const settingWords = labelFile<{
  readonly search: string;
  readonly noMatch: string;
  readonly scopes: Record<'all' | 'topic' | 'broker' | 'controller' | 'producer' | 'consumer', string>;
  readonly scopeSelector: string;
  readonly ownerSelector: Record<'topic' | 'broker' | 'controller' | 'producer' | 'consumer', string>;
  readonly noOwner: Record<'topic' | 'broker' | 'controller' | 'producer' | 'consumer', string>;
  readonly moreSettings: (args: { count: Value }) => Record<'topic' | 'broker' | 'controller' | 'producer' | 'consumer', string>;
  readonly dynamicNote: string;
  readonly staticNote: string;
  readonly isSet: string;
  readonly brokersDiffer: (args: { values: Value }) => string;
  readonly defaultIs: (args: { value: Value }) => string;
  readonly apply: string;
  readonly applyAndRerun: string;
  readonly applyFromHere: string;
  readonly applyFromHereHint: string;
  readonly resetToDefault: string;
  readonly applied: (args: { name: Value; value: Value }) => string;
  readonly pending: string;
  readonly wasRerun: (args: { isChecked: Value; name: Value }) => string;
  readonly rerunWithoutActs: string;
  readonly openInEditor: string;
  readonly emptyByDefault: string;
  readonly wasReset: (args: { name: Value }) => string;
  readonly atLeast: (args: { least: Value }) => string;
  readonly range: (args: { least: Value; most: Value }) => string;
  readonly clusterDefault: string;
  readonly allBrokers: string;
}>('setting', english, [
  'moreSettings',
  'brokersDiffer',
  'defaultIs',
  'applied',
  'wasRerun',
  'wasReset',
  'atLeast',
  'range',
]);
