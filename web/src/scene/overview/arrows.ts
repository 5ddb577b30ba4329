// The arrows of the partition in focus, and the messages that travel along them.

import type { BrokerView, PartitionView } from '../../../types/view';
import { endpointsOf, fetchFault, messagesInMotion } from '../message';
import { arrowPaths, clientWireTo } from '../parts/arrow_paths';
import { describedReplica } from '../parts/described';
import type { PlacedStage } from '../parts/plan';
import { isAboutRecords, isRoutine } from '../parts/speech';
import { type Sprite, soleBrokerOf, spriteOf } from '../parts/sprites';
import { type Route, roundedRoute, svgPath, trimRoute } from '../route';
import type { Path } from '../shape';
import type { Placement } from './placement';
import { clientRoute, type End, fetchRoute } from './routes';

/** In em: how far along its arrow the symbol of a fault stands. */
const FAULT_DISTANCE = 2.5;

type DrawnBroker = End & { broker: BrokerView };

/** `route` runs from those who ask to the broker that answers. */
interface Way {
  requesters: readonly string[];
  responder: string;
  route: Route;
  paths: Path[];
}

/** From each follower to the broker that it fetches from. */
function fetchWays(stage: PlacedStage, focus: PartitionView, brokers: DrawnBroker[], placement: Placement) {
  const { plan, layout } = stage;
  const titles = placement.racks.map(({ title }) => title);
  const drawn = (id: number | undefined) => brokers.find(({ broker }) => broker.id === id);
  return focus.replicas.flatMap(({ broker }): Way[] => {
    const follower = drawn(broker);
    const leader = drawn(describedReplica(plan.frame, focus.name, broker).fetch?.source);
    if (!leader || !follower || follower === leader) return [];
    const from = follower.broker.node;
    const to = leader.broker.node;
    const route = fetchRoute(follower, leader, placement.street, titles);
    const fault = fetchFault(plan.frame, follower.broker, leader.broker);
    const look = leader.broker.state === 'down' ? 'faultyWire' : 'fetchWire';
    // The symbol of a fault stands near the follower that it concerns, because arrows share their last stretch.
    const at = Math.min(0.5, (FAULT_DISTANCE * layout.em) / (route.lengths.at(-1) || 1));
    const paths = arrowPaths(route, look, layout.em, fault, at);
    paths.push({ d: svgPath(route), look: 'target', interaction: { entity: { kind: 'connection', from, to } } });
    return [{ requesters: [from], responder: to, route, paths }];
  });
}

/** Only cards beside the brokers have arrows. */
function clientWays({ cards, layout }: PlacedStage, brokers: readonly DrawnBroker[], street: number) {
  const members = cards.flatMap(({ members }) =>
    members.flatMap(({ node, rect, sources }) =>
      sources.map((broker) => ({
        kind: 'consumer',
        nodes: [node],
        rect,
        brokers: [broker],
        isDown: false,
      })),
    ),
  );
  return [...cards, ...members].flatMap((card): Way[] => {
    const { kind, nodes, rect, isDown } = card;
    const target = brokers.find(({ broker }) => broker.id === soleBrokerOf(card));
    if (layout.format !== 'wide' || target === undefined || isDown) return [];
    const route = clientRoute(rect, target.rect, layout.body, street);
    // An arrow points the way that records go.
    const line = kind === 'producer' ? route : roundedRoute(route.points.toReversed(), 0);
    const paths = arrowPaths(line, clientWireTo(target.broker), layout.em);
    return [{ requesters: nodes, responder: target.broker.node, route, paths }];
  });
}

export function focusArrows(
  stage: PlacedStage,
  focus: PartitionView | undefined,
  brokers: DrawnBroker[],
  placement: Placement,
): { paths: Path[]; sprites: Sprite[] } {
  if (focus === undefined) return { paths: [], sprites: [] };
  const { plan, layout } = stage;
  const { frame } = plan;
  const { street } = placement;
  const ways = [...clientWays(stage, brokers, street), ...fetchWays(stage, focus, brokers, placement)];
  // In narrow streets a message would hide the tiles, and while a wait is shortened it would only flicker.
  const messages = street < layout.small || frame.skipsWait ? [] : messagesInMotion(frame);
  const sprites = messages.flatMap((message) => {
    if (!isAboutRecords(message) || isRoutine(message, frame)) return [];
    const { requester, responder } = endpointsOf(message);
    const way = ways.find((each) => each.requesters.includes(requester) && each.responder === responder);
    const part = message.parts.find(({ partition }) => partition === focus.name) ?? null;
    // A follower's fetch covers the partition even if it does not name it (KIP-227).
    const isAboutFocus = part !== null || message.kind.startsWith('fetch');
    // Along the stage's edge it would be cut off.
    if (!way || !isAboutFocus || way.route.points.some(({ x }) => x < layout.corridor / 2)) return [];
    // It keeps clear of the tiles and names at the ends.
    const route = trimRoute(way.route, layout.corridor / 2, layout.corridor / 2);
    return spriteOf(stage, message, part, { route }, false);
  });
  return { paths: ways.flatMap(({ paths }) => paths), sprites };
}
