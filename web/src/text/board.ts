// Symbols and descriptions for the state of the cluster.

import type { RecordView } from '../engine/view';
import { boardWords as words } from './labels/board';

/** A tile is a small box that stands for one replica whose log is not drawn. */
export const tileSymbols = { leader: '★', believes: '☆', preferred: '◦', eligible: '◇', joining: '+' };

/** The names that labels have for the values of `acks`, since a Fluent id cannot be a number. */
export const acksNames = { '0': 'none', '1': 'leader', all: 'all' } as const;

/** The variables of a message about `count` records from the offset `first` on. */
export function recordRange(first: number | null, count: number) {
  return { first, last: (first ?? 0) + count - 1, count };
}

/** One phrase for each fact. They are the lines of a tooltip, and together the record's label. */
export function recordFacts({ offset, epoch, name, key, value, mark, nature, producer, committed }: RecordView) {
  return [
    words.recordPlace({ offset, epoch }),
    name && name !== key && words.recordName({ name }),
    // What went wrong with the record, such as "lost" or "duplicate".
    mark,
    nature && words.transactionRoles[nature],
    key === null ? words.noKey : words.key({ key }),
    value === null ? words.noValue : words.value({ value }),
    producer && words.fromProducer({ producer }),
    committed !== null && words.committed({ isCommitted: committed }),
  ].filter(Boolean);
}
