// Draws the arrows from producers and to consumers. An arrow ends at the broker that its client is using, and is dashed
// while that can't respond. If a client uses several brokers, its arrow ends at a bracket around all rows.

import { bottom, clamp, middle, right } from '../geometry';
import { faultyLinks, linkState } from '../message';
import { CORNER_RADIUS, routeVia, svgPath } from '../route';
import type { Path } from '../shape';
import { arrowPaths, clientWireTo } from './arrow_paths';
import { divideCard } from './card_places';
import type { PlacedCard, PlacedStage } from './plan';
import { anchorOf, soleBrokerOf } from './sprites';
import { isShown } from './subjects';

/** In em: a bracket's distance from the rows, and the length of its ends. */
const BRACKET = { distance: 0.6, end: 0.4 };

/** The side of the rows that a card's arrow leads to: its x, and the direction from there to the card. */
interface Edge {
  x: number;
  outwards: 1 | -1;
}

function bracketPaths({ kind, rect }: PlacedCard, { x: edge, outwards }: Edge, { layout }: PlacedStage): Path[] {
  const { em, rows, body } = layout;
  const x = edge + outwards * BRACKET.distance * em;
  const top = (rows[0] ?? body).y;
  const end = bottom(rows.at(-1) ?? body);
  const tip = (y: number) => ({ x: x - outwards * BRACKET.end * em, y });
  const bracket = routeVia(tip(top), x, tip(end), BRACKET.end * em);
  // The arrow meets the bracket between two rows, so that it doesn't seem to point at one of them.
  const gaps = rows.slice(1).map((row, index) => (bottom(rows[index] ?? row) + row.y) / 2);
  const [y = middle(body).y] = gaps.sort((a, b) => Math.abs(a - middle(rect).y) - Math.abs(b - middle(rect).y));
  const atCard = { x: outwards < 0 ? right(rect) + 3 : rect.x - 3, y: clamp(y, rect.y + em, bottom(rect) - em) };
  const atBracket = { x: x + (kind === 'producer' ? 2 * outwards : 0), y };
  const [from, to] = kind === 'producer' ? [atCard, atBracket] : [atBracket, atCard];
  const line = routeVia(from, (2 * from.x + to.x) / 3, to, CORNER_RADIUS * em);
  return [{ d: svgPath(bracket), look: 'wire' }, ...arrowPaths(line, 'wire', em)];
}

/** Below the rows, only the first and the last card of the first line have a margin for an arrow. */
function pathsToBroker(card: PlacedCard, edge: Edge, stage: PlacedStage): Path[] {
  const { plan, layout } = stage;
  const { em, body, rows, format, width } = layout;
  const { rect, kind, nodes } = card;
  const index = plan.brokers.findIndex(({ id }) => id === soleBrokerOf(card));
  const row = rows[index];
  const broker = plan.brokers[index];
  const anchor = anchorOf(stage, nodes[0] ?? '');
  if (!row || !broker || !anchor) return [];
  const isLeft = edge.outwards < 0;
  const stopped = isLeft && stage.stopped?.broker === broker.id ? stage.stopped.rect : undefined;
  let atRow = { x: (stopped?.x ?? edge.x) + 2 * edge.outwards, y: middle(row).y };
  // An arrow that is almost level is drawn without a kink.
  const y = Math.abs(anchor.y - atRow.y) < em / 2 ? atRow.y : anchor.y;
  let atCard = { x: isLeft ? right(rect) + 3 : rect.x - 3, y };
  let x = (atRow.x + atCard.x) / 2;
  if (format !== 'wide') {
    const isOuter = isLeft ? rect.x === 0 : right(rect) > width - 1;
    const hasMargin = isLeft ? edge.x > 1 : edge.x < width - em / 2;
    if (!hasMargin || body.x === 0 || !isOuter || layout.cardAreas[0]?.rect.y !== rect.y) return [];
    x = isLeft ? 2 : width - 6;
    // A rejected record fills the margin, so the arrow meets it from below.
    if (stopped) {
      x = middle(stopped).x;
      atRow = { x, y: bottom(stopped) + 2 };
    }
    atCard = { x, y: divideCard(card, layout).frame.y - 2 };
  }
  const [from, to] = kind === 'producer' ? [atCard, atRow] : [atRow, atCard];
  const line = routeVia(from, x, to, CORNER_RADIUS * em);
  const isDown = broker.state === 'down';
  const link = linkState(faultyLinks(plan.frame), nodes[0] ?? '', broker.node);
  const fault = isDown || (link === 'slow' && !isShown(plan.frame, 'knows-delays')) ? null : link;
  // The margin beside the rows has no room for the fault's symbol.
  return arrowPaths(line, fault ? 'faultyWire' : clientWireTo(broker), em, format === 'wide' ? fault : null);
}

/** `rackWidth` is the room that the names of racks take left of the rows. */
export function clientPaths(stage: PlacedStage, rackWidth = 0): Path[] {
  const { body, format } = stage.layout;
  return stage.cards.flatMap((card) => {
    const { rect, kind, brokers = [], isDown } = card;
    if (isDown || brokers.length === 0) return [];
    const isLeft = format === 'wide' ? rect.x < body.x : kind === 'producer';
    const edge: Edge = isLeft ? { x: body.x - rackWidth, outwards: -1 } : { x: right(body), outwards: 1 };
    if (brokers.length === 1) return pathsToBroker(card, edge, stage);
    // A narrow stage has no room for the bracket, and leaves the arrow out.
    return format === 'wide' ? bracketPaths(card, edge, stage) : [];
  });
}
