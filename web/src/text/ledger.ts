// The labels and table cells of the ledger. The sentences about totals and about each record's history come from the
// engine. A record's fate is what has become of it, such as committed or lost.

import type { Fate, LedgerCopy, LedgerRow } from '../engine/view';
import { formatDuration } from './quantity';

export const ledgerWords = {
  title: 'Durability ledger',
  close: 'Close the ledger',
  viewSelector: 'What to show',
  views: { records: 'Records', costs: 'Costs' },
  caption: 'One row per record that was handed to send(), the newest first',
  /** The table's headings, by the CSS class of their column. */
  columns: {
    record: 'Record',
    producer: 'Producer',
    with: 'acks',
    place: 'Partition @ offset',
    told: 'Producer was told',
    copies: 'Copies, by broker',
    fate: 'State',
  },
  noneYet: 'No record has been sent yet.',
  historyLabel: (record: string) => `What became of ${record}`,
  inPageCache: 'in the page cache',
  onDisk: 'flushed to disk',
  noCopy: 'no copy',
  processDown: 'process down',
  showFlushed: 'Show flushed data on the stage',
} as const;

export const costWords = {
  latencyTitle: 'From send() to the answer',
  latencyColumns: ['acks', 'records', 'shortest', 'median', 'longest'],
  latencyNote: 'Since the story began. With acks=0 a record counts as done once it is sent.',
  noLatencies: 'No record has been acknowledged since the story began.',
  bytesTitle: 'Record batches, in bytes',
  /** By the field of the engine's costs that each column shows. */
  byteColumns: {
    broker: 'broker',
    onDisk: 'stored',
    flushed: 'flushed',
    fromProducers: 'produced',
    fromLeaders: 'copied in',
    toFollowers: 'copied out',
    toConsumers: 'consumed',
  },
  bytesNote:
    'Stored and flushed are current sizes; the other columns count since the story began. Protocol overhead is not included.',
  replicaSizes: 'Size of each replica',
  sizeColumns: ['partition', 'broker', 'bytes', 'flushed'],
};

/** `onceWith` has the settings that would have prevented a duplicate, and is null for any other record. */
const isDuplicated = (row: LedgerRow) => row.onceWith !== null;

/** The name of the symbol that shows a record's fate. A duplicated record has its own symbol. */
export type FateSign = Fate | 'twice';
export const fateSign = (row: LedgerRow): FateSign => (isDuplicated(row) ? ('twice' as const) : row.fate);

export type CopyPlace = 'onDisk' | 'inPageCache' | 'noCopy';
export function copyPlace({ offset, flushed }: LedgerCopy): CopyPlace {
  if (offset === null) return 'noCopy';
  return flushed ? 'onDisk' : 'inPageCache';
}

const fates: Record<Fate, string> = {
  waiting: 'on its way',
  uncommitted: 'not committed',
  committed: 'committed',
  undecided: 'undecided',
  'not-stored': 'not stored',
  lost: 'lost',
};

export const ledgerCells = {
  /** A record's whole key, or else the letter that it has on the stage. */
  name: ({ key, name }: LedgerRow) => key || name,
  /**
   * For example "orders-0 @ 4, 5". `places` are where it was appended. If the leader's log has none of them, the last
   * is shown.
   */
  location({ partition, places, fate }: LedgerRow): string {
    const placesInLog = places.filter(({ holds: isInLeaderLog }) => isInLeaderLog);
    const offsets = (placesInLog.length > 0 ? placesInLog : places.slice(-1)).map(({ offset }) => offset);
    if (partition === null || offsets.length === 0) return partition ?? '–';
    return fate === 'lost' ? `${partition}, was @ ${offsets[0]}` : `${partition} @ ${offsets.join(', ')}`;
  },
  producerResult({ told: result }: LedgerRow): string {
    if (result.kind === 'acknowledged') return `success, after ${formatDuration(result.after)}`;
    if (result.kind === 'failed') return `${result.error}, after ${formatDuration(result.after)}`;
    if (result.kind === 'timed-out') return `timeout, after ${formatDuration(result.after)}`;
    return { nothing: 'nothing yet', unasked: 'nothing (acks=0)', unknown: 'nothing: connection lost' }[result.kind];
  },
  /** The tooltip of one broker's copy of a record. */
  copy(copy: LedgerCopy): string {
    const processNotes: Record<string, string> = { down: `, ${ledgerWords.processDown}`, paused: ', process paused' };
    return `broker ${copy.broker}: ${ledgerWords[copyPlace(copy)]}${processNotes[copy.process] ?? ''}`;
  },
  fate(row: LedgerRow): string {
    if (row.transaction === 'aborted') return 'stored, aborted';
    if (row.transaction === 'open') return `${fates[row.fate]}, transaction open`;
    return isDuplicated(row) ? `${fates[row.fate]}, twice` : fates[row.fate];
  },
};
