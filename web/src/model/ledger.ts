// The state of the ledger panel, which lists what became of every record sent: its tab (`part`), and the expanded row.

import type { LedgerRow } from '../engine/view';
import type { Entity } from './entity';

export interface OpenLedger {
  part: 'records' | 'costs';
  /** The expanded row. A record is identified, throughout a run, as the `n`-th of its producer. */
  row: Pick<LedgerRow, 'producer' | 'n'> | null;
}

/** How many of the newest records are listed. */
export const MAX_LEDGER_ROWS = 200;

/** What a click on a row selects on the stage: the leader's copy of its record, or else any replica's. Null if there is no copy. */
export function recordEntityOf({ partition, copies }: LedgerRow): Entity | null {
  const stored = copies.filter(({ offset }) => offset !== null);
  const copy = stored.find(({ leads }) => leads) ?? stored[0];
  if (partition === null || copy?.offset == null) return null;
  return { kind: 'record', partition, broker: copy.broker, offset: copy.offset };
}
