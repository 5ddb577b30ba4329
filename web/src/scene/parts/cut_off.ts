// The dashed line in the gap between two rows whose brokers can't reach each other: they are on two sides of a network
// split, or one of them is isolated.

import type { Board, BrokerView } from '../../../types/view';
import { bottom, type Rect } from '../geometry';
import type { Shape } from '../shape';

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
export function cutLine(above: Rect, gap: number): Shape {
  const paths = [{ d: `M0 0H${above.width}`, look: 'faultyWire' } as const];
  return { part: 'split', rect: { ...above, y: bottom(above) + gap / 2, height: 1 }, paths };
}
