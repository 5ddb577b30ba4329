// The dashed line in the gap between two rows whose brokers can't reach each other: they are on two sides of a network
// split, or one of them is isolated.

import type { Board, BrokerView } from '../../../types/view';
import { bottom, inflate, type Rect, right } from '../geometry';
import type { Shape } from '../shape';
import type { StageLayout } from './plan';

/** In em: how far the line reaches into the gutters of a wide stage, so that it is no part of a row's outline. */
const OVERHANG = 1;

/** Whether all its links to the other brokers and to the controllers are cut. Clients may still reach it. */
function isIsolated({ brokers, controllers, links }: Board, { node }: BrokerView): boolean {
  const isCut = (from: string, to: string) =>
    links.some((link) => link.from === from && link.to === to && link.state === 'cut' && link.purpose === null);
  const others = [...brokers, ...controllers].filter((other) => other.node !== node);
  return others.every((other) => isCut(node, other.node) && isCut(other.node, node));
}

/** The rows that have an isolated broker on either side of the gap above them. */
export function rowsBelowIsolation(board: Board, brokers: readonly BrokerView[]): number[] {
  const isolated = brokers.map((broker) => isIsolated(board, broker));
  return isolated.flatMap((isBelow, row) => (row > 0 && (isBelow || isolated[row - 1]) ? row : []));
}

/** The line in the gap of this height below `above`. */
export function cutLine(above: Rect, gap: number, { format, em, width }: StageLayout): Shape {
  const rect = inflate(above, format === 'wide' ? Math.min(OVERHANG * em, above.x, width - right(above)) : 0, 0);
  const paths = [{ d: `M0 0H${rect.width}`, look: 'faultyWire' } as const];
  return { part: 'split', rect: { ...rect, y: bottom(above) + gap / 2, height: 1 }, paths };
}
