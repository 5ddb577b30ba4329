// The state of the open ledger: its tab (`part`), and the expanded row.

import type { LedgerRow } from '../engine/view';
import type { Entity } from './entity';

export interface OpenLedger {
  part: 'records' | 'costs';
  /** The expanded row. A record keeps its producer and its number `n` at every moment of a run. */
  row: Pick<LedgerRow, 'producer' | 'n'> | null;
}

/** How many of the newest records are listed. */
export const MAX_LEDGER_ROWS = 200;

/** The record on the board: in the leader's log, or else in any replica that has it. */
export function recordEntityOf({ partition, copies }: LedgerRow): Entity | null {
  const stored = copies.filter(({ offset }) => offset !== null);
  const copy = stored.find(({ leads }) => leads) ?? stored[0];
  if (partition === null || copy?.offset == null) return null;
  return { kind: 'record', partition, broker: copy.broker, offset: copy.offset };
}
