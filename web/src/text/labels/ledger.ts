// Written by `npm run labels` from messages/en/page/ledger.ftl.

import english from '../../../../messages/en/page/ledger.ftl?raw';
import { labelFile, type Value } from '../label_file';

export const ledgerWords = labelFile<{
  readonly title: string;
  readonly close: string;
  readonly viewSelector: string;
  readonly views: Record<'records' | 'costs', string>;
  readonly caption: string;
  readonly columns: Record<'record' | 'producer' | 'with' | 'place' | 'told' | 'copies' | 'fate', string>;
  readonly noneYet: string;
  readonly historyLabel: (args: { record: Value }) => string;
  readonly inPageCache: string;
  readonly onDisk: string;
  readonly noCopy: string;
  readonly processDown: string;
  readonly showFlushed: string;
  readonly formerPlace: (args: { partition: Value; offset: Value }) => string;
  readonly acknowledged: (args: { micros: number }) => string;
  readonly failed: (args: { error: Value; micros: number }) => string;
  readonly timedOut: (args: { micros: number }) => string;
  readonly noResult: Record<'nothing' | 'unasked' | 'unknown', string>;
  readonly copy: (args: { process: Value; broker: Value; place: Value }) => string;
  readonly fates: Record<'waiting' | 'uncommitted' | 'committed' | 'undecided' | 'not-stored' | 'lost', string>;
  readonly aborted: string;
  readonly inOpenTransaction: (args: { fate: Value }) => string;
  readonly duplicated: (args: { fate: Value }) => string;
}>('ledger', english, [
  'historyLabel',
  'formerPlace',
  'acknowledged',
  'failed',
  'timedOut',
  'copy',
  'inOpenTransaction',
  'duplicated',
]);
