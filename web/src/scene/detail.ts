// How much of each partition is drawn: its logs, one line, or a row of small tiles. The board stays readable at any number of
// partitions.

import type { Board } from '../engine/view';
import { sizes } from '../tokens/tokens';
import type { Layout } from './geometry';

/** Open: strips and wires. Tile: role and offset of each replica in its broker's column. Line: one line of text. */
export type Detail = 'open' | 'tile' | 'line';

/** Brokers are side by side if each column is wide enough for a log, and stacked otherwise. */
export function layoutFor(width: number, em: number, brokers: number): Layout {
  return (width / em - 2 * sizes.side) / Math.max(3, brokers) < sizes.column ? 'narrow' : 'wide';
}

/** Up to this many rows are all open. */
const openRows = 3;
/** Above this many rows the board uses the overview, and the table has only the open row. */
const tableRows = 8;

export const hasOverview = ({ partitionCount }: Board): boolean => partitionCount > tableRows;

/** The detail of each row. If only one can be open, it is the user's choice or else the caption's partition. */
export function rowDetails(
  board: Board,
  layout: Layout,
  openPartition: string | null,
  focus: readonly string[],
): Map<string, Detail> {
  const names = board.partitions.map((partition) => partition.name);
  const asked = [openPartition, ...focus].find((name) => name !== null && names.includes(name)) ?? null;
  if (hasOverview(board)) return new Map(asked === null ? [] : [[asked, 'open']]);
  const open = asked ?? names[0];
  const rest: Detail = layout === 'narrow' ? 'line' : names.length > openRows ? 'tile' : 'open';
  return new Map(names.map((name) => [name, name === open ? 'open' : rest]));
}

/** The partition to open, even if the board does not contain it yet. */
export function wantedOpen(openPartition: string | null, focus: readonly string[]): string | null {
  return openPartition ?? focus.find((name) => /-\d+$/.test(name)) ?? null;
}
