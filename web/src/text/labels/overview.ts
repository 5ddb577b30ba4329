// Written by `npm run labels` from messages/en/page/overview.ftl.

import english from '../../../../messages/en/page/overview.ftl?raw';
import { labelFile, type Value } from '../label_file';

export const overviewWords = labelFile<{
  readonly label: string;
  readonly find: string;
  readonly onlyTroubled: string;
  readonly health: Record<'w' | 'u' | 'm' | 'n', string>;
  readonly pageRange: (args: { first: Value; last: Value; total: Value }) => string;
  readonly previous: string;
  readonly next: string;
  readonly leads: (args: { count: Value }) => string;
  readonly inSync: (args: { count: Value; of: Value }) => string;
  readonly recordsBehind: (args: { count: Value }) => string;
  readonly legendSummary: string;
  readonly legend: (args: { leader: Value; preferred: Value; eligible: Value; joining: Value }) => string;
  readonly partitionCount: (args: { count: Value }) => string;
  readonly found: (args: { count: Value; found: Value }) => string;
  readonly troubled: (args: { count: Value }) => Record<'noLeader' | 'underMinIsr' | 'underReplicated', string>;
}>('overview', english, [
  'pageRange',
  'leads',
  'inSync',
  'recordsBehind',
  'legend',
  'partitionCount',
  'found',
  'troubled',
]);
