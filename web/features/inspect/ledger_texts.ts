// The table cells of the ledger. The sentences about totals and about each record's history come from the engine. A
// record's fate is what has become of it, such as committed or lost.

import { inspectLabels } from '../../src/text/labels/inspect';
import { isolated } from '../../src/text/names';
import type { Words } from '../../src/text/words';
import type { Fate, LedgerCopy, LedgerRow } from '../../types/view';

/** The name of the symbol that shows a record's fate. A duplicated record has its own symbol. */
export type FateSign = Fate | 'twice';
export const fateSign = (row: LedgerRow): FateSign => (row.isDuplicated ? 'twice' : row.fate);

export type CopyPlace = 'onDisk' | 'inPageCache' | 'noCopy';
export function copyPlace({ offset, flushed }: LedgerCopy): CopyPlace {
  if (offset === null) return 'noCopy';
  return flushed ? 'onDisk' : 'inPageCache';
}

export const ledgerCells = {
  /** A record's whole key, or else the letter that it has on the stage. */
  name: ({ key, name }: LedgerRow) => isolated(key || name),
  /**
   * For example "orders-0 @ 4, 5". `places` are where it was appended. If the leader's log has none of them, the last
   * is shown.
   */
  location(words: Words, { partition, places, fate }: LedgerRow): string {
    const placesInLog = places.filter(({ holds: isInLeaderLog }) => isInLeaderLog);
    const offsets = (placesInLog.length > 0 ? placesInLog : places.slice(-1)).map(({ offset }) => offset);
    if (partition === null || offsets[0] === undefined) return partition ?? '–';
    return fate === 'lost'
      ? inspectLabels(words).formerPlace({ partition, offset: offsets[0] })
      : `${partition} @ ${offsets.join(', ')}`;
  },
  producerResult(words: Words, { result }: LedgerRow): string {
    const labels = inspectLabels(words);
    if (result.kind === 'acknowledged') return labels.acknowledged({ micros: result.after });
    if (result.kind === 'failed') return labels.failed({ error: result.error, micros: result.after });
    if (result.kind === 'timed-out') return labels.timedOut({ micros: result.after });
    return labels.noResult[result.kind];
  },
  /** The tooltip of one broker's copy of a record. */
  copy: (words: Words, copy: LedgerCopy) =>
    inspectLabels(words).copy({
      broker: copy.broker,
      place: inspectLabels(words)[copyPlace(copy)],
      process: copy.process,
    }),
  fate(words: Words, row: LedgerRow): string {
    const labels = inspectLabels(words);
    const fate = row.cleaned === undefined ? labels.fates[row.fate] : labels.cleaned({ why: row.cleaned });
    if (row.transaction === 'aborted') return labels.aborted;
    if (row.transaction === 'open') return labels.inOpenTransaction({ fate });
    return row.isDuplicated ? labels.duplicated({ fate }) : fate;
  },
};
