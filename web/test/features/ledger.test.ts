// Tests the texts in the ledger on prepared rows. Times are in µs. A row's fields:
// - `n` numbers the records of one producer.
// - `fate` is what became of the record, and `told` is the producer's result (`unasked` with acks=0), `after` µs after
//   sending.
// - `places` are the offsets at which it was appended; `holds` says that the current leader still has it there.

import { describe, expect, it } from 'vitest';
import { recordEntityOf } from '../../features/inspect/ledger_state';
import { ledgerCells as cells } from '../../features/inspect/ledger_texts';
import { withThousandsSeparators } from '../../src/text/quantity';
import { englishWords } from '../../src/text/words';
import type { LedgerCopy, LedgerRow } from '../../types/view';

/** A replica's copy of the record. `offset` is null if the replica does not have the record. */
const copy = (broker: number, offset: number | null, overrides: Partial<LedgerCopy> = {}): LedgerCopy => ({
  broker,
  process: 'running',
  leads: false,
  offset,
  flushed: false,
  ...overrides,
});

/** Record m1 of the producer order-service: acknowledged by broker 1 at offset 1, and not yet copied. */
const onOneBroker: LedgerRow = {
  producer: 'order-service',
  n: 1,
  name: 'm1',
  key: 'm1',
  topic: 'orders.placed',
  partition: 'orders.placed-0',
  acks: '1',
  sentAt: 620_000,
  attempts: 1,
  result: { kind: 'acknowledged', offset: 1, at: 625_673, after: 5_673 },
  fate: 'uncommitted',
  places: [{ offset: 1, holds: true }],
  copies: [copy(1, 1, { leads: true }), copy(2, null), copy(3, null)],
  readable: false,
  isDuplicated: false,
  transaction: null,
};

/** The same record after broker 1 crashed, broker 2 was elected, and broker 1 came back and truncated its log. */
const lostRow: LedgerRow = {
  ...onOneBroker,
  fate: 'lost',
  places: [{ offset: 1, holds: false }],
  copies: [copy(1, null), copy(2, null, { leads: true }), copy(3, null)],
};

describe('a row of the ledger', () => {
  it('says what its producer was told, where it is stored and that it is not committed', () => {
    expect([
      cells.name(onOneBroker),
      cells.producerResult(englishWords, onOneBroker),
      cells.fate(englishWords, onOneBroker),
      cells.location(englishWords, onOneBroker),
    ]).toEqual(['m1', 'success after 5.7 ms', 'not committed', 'orders.placed-0 @ 1']);
  });

  it('says where a lost record was', () => {
    // `recordEntityOf` is the record that a click on the row selects on the stage. A lost record has none.
    expect([cells.fate(englishWords, lostRow), cells.location(englishWords, lostRow), recordEntityOf(lostRow)]).toEqual(
      ['lost', 'orders.placed-0, was @ 1', null],
    );
  });

  it('says of each copy whether it is on disk or in the page cache, and whether its broker is down', () => {
    const copies = [copy(1, 1, { flushed: true }), copy(2, 1, { leads: true }), copy(3, 1, { process: 'down' })];
    expect(copies.map((copy) => cells.copy(englishWords, copy))).toEqual([
      'broker 1: flushed to disk',
      'broker 2: in the page cache',
      'broker 3: in the page cache, process down',
    ]);
    // A click on the row selects the leader's copy.
    expect(recordEntityOf({ ...onOneBroker, copies })).toEqual({
      kind: 'record',
      partition: 'orders.placed-0',
      broker: 2,
      offset: 1,
    });
  });

  it('names an error, and says with acks=0 that nobody told the producer anything', () => {
    const failed = { kind: 'failed', error: 'NETWORK_EXCEPTION', at: 0, after: 6_724 } as const;
    expect(cells.producerResult(englishWords, { ...onOneBroker, result: failed })).toBe(
      'NETWORK_EXCEPTION after 6.7 ms',
    );
    expect(
      cells.producerResult(englishWords, { ...onOneBroker, result: { kind: 'unasked', at: 625_000, after: 5_000 } }),
    ).toBe('none (acks=0)');
  });

  it('says that a record is stored twice', () => {
    const places = [4, 5].map((offset) => ({ offset, holds: true }));
    const row: LedgerRow = { ...onOneBroker, places, isDuplicated: true, fate: 'committed' };
    expect([cells.fate(englishWords, row), cells.location(englishWords, row)]).toEqual([
      'committed, twice',
      'orders.placed-0 @ 4, 5',
    ]);
  });

  it('calls an aborted record stored, not committed', () => {
    expect(cells.fate(englishWords, { ...onOneBroker, fate: 'committed', transaction: 'aborted' })).toBe(
      'stored, aborted',
    );
  });
});

it('numbers get thousands separators', () => {
  expect([0, 999, 1_000, 1_234_567].map(withThousandsSeparators)).toEqual(['0', '999', '1,000', '1,234,567']);
});
