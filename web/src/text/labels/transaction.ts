// Written by `npm run labels` from messages/en/page/transaction.ftl.

import english from '../../../../messages/en/page/transaction.ftl?raw';
import { labelFile, type Value } from '../label_file';

export const transactionWords = labelFile<{
  readonly state: Record<'initializing' | 'ready' | 'in-transaction' | 'committing' | 'aborting' | 'abortable-error' | 'fatal-error', string>;
  readonly buttons: Record<'begin' | 'commit' | 'abort', string>;
  readonly buttonLabel: (args: { verb: Value; node: Value }) => string;
  readonly lastStableLabels: (args: { isHanging: Value; who: Value }) => [string, string, string];
  readonly openCell: string;
  readonly commitCell: [string, string];
  readonly abortCell: [string, string];
  readonly commitKey: string;
  readonly abortKey: string;
  readonly producerId: (args: { id: Value }) => string;
}>('transaction', english, [
  'buttonLabel',
  'lastStableLabels',
  'producerId',
]);
