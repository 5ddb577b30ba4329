// Orders the brokers' columns by rack, so that one band spans each rack.

import type { Board, BrokerView } from '../engine/view';

export interface Band {
  /** Null for brokers without a rack. */
  rack: string | null;
  columns: number;
}

/** Every row and wire of a frame asks for the columns. */
const sorted = new WeakMap<Board['brokers'], readonly BrokerView[]>();

export function columnsOf({ brokers }: Board): BrokerView[] {
  const columns = sorted.get(brokers) ?? brokers.toSorted(byRack);
  sorted.set(brokers, columns);
  return [...columns];
}

function byRack(a: BrokerView, b: BrokerView): number {
  if (a.rack === b.rack) return a.id - b.id;
  if (a.rack === null || b.rack === null) return a.rack === null ? 1 : -1;
  return a.rack < b.rack ? -1 : 1;
}

/** One for each rack, in the order of the columns; none when no broker has a rack. */
export function bandsOf(columns: readonly BrokerView[]): Band[] {
  const bands: Band[] = [];
  for (const { rack } of columns) {
    const last = bands.at(-1);
    if (last !== undefined && last.rack === rack) last.columns += 1;
    else bands.push({ rack, columns: 1 });
  }
  return bands.some(({ rack }) => rack !== null) ? bands : [];
}
