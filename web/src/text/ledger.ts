// The labels and table cells of the ledger. The engine words its totals and each record's history.

import type { Fate, LedgerCopy, LedgerRow, ProcessState } from '../engine/view';
import { formatDuration } from './quantity';

export const ledgerWords = {
  title: 'Durability ledger',
  close: 'Close the ledger',
  viewSelector: 'What to show',
  views: [
    ['records' as const, 'Records'],
    ['costs' as const, 'Costs'],
  ],
  caption: 'One row per record that was handed to send(), the newest first',
  record: 'Record',
  producer: 'Producer',
  acks: 'acks',
  location: 'Partition @ offset',
  producerResult: 'Producer was told',
  copies: 'Copies, by broker',
  fate: 'State',
  noneYet: 'No record has been sent yet.',
  historyLabel: (record: string) => `What became of ${record}`,
  inPageCache: 'in the page cache',
  onDisk: 'flushed to disk',
  noCopy: 'no copy',
  processDown: 'process down',
  showFlushed: 'Show flushed data on the stage',
  latencyTitle: 'From send() to the answer',
  latencyNote: 'Since the story began. With acks=0 a record counts as done once it is sent.',
  noLatencies: 'No record has been acknowledged since the story began.',
  shortest: 'shortest',
  median: 'median',
  longest: 'longest',
  recordCount: 'records',
  bytesTitle: 'Record batches, in bytes',
  bytesNote:
    'Stored and flushed are current sizes; the other columns count since the story began. Protocol overhead is not included.',
  broker: 'broker',
  stored: 'stored',
  flushed: 'flushed',
  fromProducers: 'produced',
  fromLeaders: 'copied in',
  toFollowers: 'copied out',
  toConsumers: 'consumed',
  replicaSizes: 'Size of each replica',
  partition: 'partition',
  size: 'bytes',
} as const;

/** Selects the symbol for a record's state; `twice` is a duplicate. The symbols differ in shape, so colour is not needed. */
export type FateSign = Fate | 'twice';

export function fateSign(row: LedgerRow): FateSign {
  // `onceWith` (the settings that would have prevented a duplicate) is null unless the record is duplicated.
  return row.onceWith === null ? row.fate : ('twice' as const);
}

const fates: Record<Fate, string> = {
  waiting: 'on its way',
  uncommitted: 'not committed',
  committed: 'committed',
  undecided: 'undecided',
  'not-stored': 'not stored',
  lost: 'lost',
};

export function fateLabel(row: LedgerRow): string {
  if (row.transaction === 'aborted') return 'stored, aborted';
  if (row.transaction === 'open') return `${fates[row.fate]}, transaction open`;
  return row.onceWith === null ? fates[row.fate] : `${fates[row.fate]}, twice`;
}

/** A record's whole key, or else the letter that it has on the stage. */
export function recordName({ key, name }: LedgerRow): string {
  return key || name;
}

/** A record's partition and offsets: "orders.placed-0 @ 4, 5". */
export function recordLocation({ partition, places, fate }: LedgerRow): string {
  const here = places.filter(({ holds }) => holds);
  const offsets = (here.length > 0 ? here : places.slice(-1)).map(({ offset }) => offset);
  if (partition === null) return '–';
  if (offsets.length === 0) return partition;
  return fate === 'lost' ? `${partition}, was @ ${offsets[0]}` : `${partition} @ ${offsets.join(', ')}`;
}

/** The result that the producer received, for a table cell. */
export function producerResult({ told }: LedgerRow): string {
  switch (told.kind) {
    case 'nothing':
      return 'nothing yet';
    case 'acknowledged':
      return `success, after ${formatDuration(told.after)}`;
    case 'unasked':
      return 'nothing (acks=0)';
    case 'failed':
      return `${told.error}, after ${formatDuration(told.after)}`;
    case 'timed-out':
      return `timeout, after ${formatDuration(told.after)}`;
    case 'unknown':
      return 'nothing: connection lost';
  }
}

/** The tooltip of one copy of a record. */
export function copyDescription({ broker, process, offset, flushed }: LedgerCopy): string {
  const where = offset === null ? ledgerWords.noCopy : flushed ? ledgerWords.onDisk : ledgerWords.inPageCache;
  return `broker ${broker}: ${where}${processNote(process)}`;
}

function processNote(process: ProcessState): string {
  if (process === 'down') return `, ${ledgerWords.processDown}`;
  return process === 'paused' ? ', process paused' : '';
}
