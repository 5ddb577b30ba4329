// Whether a picture agrees with the engine about the ISR, the controller and the brokers that clients use. These checks
// read only shapes, as a viewer would. The pictures are in English.

import { bottom, inflate, middle, overlaps, type Point, right } from '../../src/scene/geometry';
import { faultyLinks, linkState } from '../../src/scene/message';
import { allShapes, type Shape } from '../../src/scene/shape';
import { partsOf, textOf } from '../fixtures/shapes';
import type { Picture } from './picture';

const sorted = (ids: readonly number[]) => ids.toSorted((a, b) => a - b).join();
const numbersIn = (text = '') => (text.match(/\d+/g) ?? []).map(Number);

/** Exactly the members have filled tokens, which come first. Without room for them, an incomplete ISR is counted. */
export function wrongIsrTokens({ frame: { board }, shapes }: Picture): string[] {
  return partsOf(shapes, 'heading').flatMap((heading) => {
    const partition = board.partitions.find(({ name }) => name === heading.key);
    if (partition === undefined || partsOf([heading], 'isr').length === 0) return [];
    const { name, isr, assigned, effectiveMinInsyncReplicas: minimum } = partition;
    if (partsOf([heading], 'isr')[0]?.children?.every(({ part }) => part === 'isr-count')) {
      const [count = assigned.length] = numbersIn(partsOf([heading], 'isr-count')[0]?.text);
      return count === isr.length ? [] : `the ISR of ${name} is neither drawn nor counted`;
    }
    const tokens = partsOf([heading], 'token').sort((a, b) => a.rect.x - b.rect.x);
    const filled = tokens.filter(({ look }) => look === 'inSync');
    const members = filled.map(({ text }) => Number(text));
    const [drawnMinimum = minimum] = numbersIn(partsOf([heading], 'minimum')[0]?.text);
    return [
      ...(sorted(members) === sorted(isr) ? [] : [`the ISR of ${name} is ${isr}, and shows ${members}`]),
      ...(filled.every((token, index) => token === tokens[index]) ? [] : [`a token of ${name} is out of place`]),
      ...(drawnMinimum === minimum ? [] : [`the minimum of ${name} is wrong`]),
    ];
  });
}

/** Beside a single partition, the card must name its leader and epoch. Whatever else it says must be true. */
export function wrongController({ frame: { board, time }, scene, shapes }: Picture): string[] {
  const card = partsOf(shapes, 'client').filter(({ attributes }) => attributes?.['data-kind'] === 'controller');
  if (card.length === 0 || board.quorum !== undefined) return [];
  const lines = allShapes(card).map((shape) => textOf([{ ...shape, children: [] }]));
  const faults: string[] = [];
  const [only] = scene.plan.partitions.length === 1 ? scene.plan.partitions : [];
  const decisions = lines.flatMap((line) => {
    const match = line.match(/^(?:(\S+): )?(?:broker (\d+) leads|no leader)(?:, epoch (\d+))?$/);
    return match ? { name: match[1] ?? only?.name, leader: match[2], epoch: match[3] } : [];
  });
  for (const { name, leader, epoch } of decisions) {
    const partition = board.partitions.find((it) => it.name === name);
    const isEpochRight = epoch === undefined || Number(epoch) === partition?.leaderEpoch;
    if (partition?.leader !== (leader ? Number(leader) : null) || !isEpochRight)
      faults.push(`the leader of ${name} is wrong`);
  }
  if (only && scene.layout.format === 'wide' && decisions[0]?.epoch === undefined)
    faults.push('the controller does not say who leads in which epoch');

  const fenced = board.brokers.filter((broker) => broker.fenced).map(({ id }) => id);
  const saidFenced = lines.find((line) => /^brokers? .* fenced$/.test(line));
  if (saidFenced && sorted(numbersIn(saidFenced)) !== sorted(fenced)) faults.push(`"${saidFenced}" is wrong`);
  const heard = numbersIn(lines.find((line) => /^heartbeats: [\d, ]+$/.test(line)));
  const fills = partsOf(card, 'meter-fill');
  for (const [index, bar] of (fills.length > 0 ? partsOf(card, 'bar') : []).entries()) {
    const name = partsOf(card, 'meter-name')[index]?.text;
    const { fenced, state, sessionEnds } = board.brokers.find(({ id }) => `${id}` === name) ?? {};
    const { rect, look } = fills[index] as Shape;
    // A session lasts 9 s, and a countdown goes by whole seconds.
    const drawn = (9 * rect.width) / bar.rect.width;
    if (Math.abs(drawn - (fenced ? 0 : ((sessionEnds ?? time) - time) / 1e6)) > 1.3)
      faults.push(`the session of b${name} is wrong`);
    if (look !== 'faultBar' && (state === 'down' || state === 'paused')) faults.push(`b${name} sends no heartbeats`);
  }
  for (const { id, state, sessionEnds } of board.brokers) {
    if (heard.includes(id) && (state === 'down' || state === 'paused')) faults.push(`b${id} sends no heartbeats`);
    const onCard = lines.find((line) =>
      new RegExp(`^broker ${id}(( is silent| session): .*\\d s|: \\d+ s left)$`).test(line),
    );
    const left = Math.max(0, Math.ceil(((sessionEnds ?? 0) - time) / 1e6));
    if (onCard && numbersIn(onCard).at(-1) !== left) faults.push(`"${onCard}" is wrong`);
    const row = partsOf(shapes, 'row').filter(({ key }) => key === id);
    if (onCard && /session ends/.test(textOf(partsOf(row, 'timer')))) faults.push(`b${id} has its countdown twice`);
  }
  return faults;
}

/** The first and the last point of each line that may be a client's arrow. The shorter lines are the arrows' heads. */
function clientLines({ shapes }: Picture) {
  const paths = partsOf(shapes, 'lines').flatMap(({ paths = [] }) => paths);
  return paths.flatMap(({ d, look }) => {
    const points = [...d.matchAll(/(-?[\d.]+) (-?[\d.]+)/g)].map(([, x, y]) => ({ x: Number(x), y: Number(y) }));
    const first = points[0];
    const last = points.at(-1);
    return first && last && (look === 'wire' || look === 'faultyWire') ? { ends: [first, last], look } : [];
  });
}

/**
 * Each line between a client's card and a broker's row leads to a broker that the client uses, and is solid if
 * that responds, unless their link has a fault. With one partition, a client that has a broker has such a line.
 */
export function wrongArrows(picture: Picture, onArrow: (look: string) => void = () => {}): string[] {
  const { frame, scene, shapes } = picture;
  const { board } = frame;
  if (scene.layout.format !== 'wide') return [];
  const isAtSide = ({ rect }: Pick<Shape, 'rect'>, { x, y }: Point, reach: number) =>
    y > rect.y + 4 &&
    y < bottom(rect) - 4 &&
    Math.abs(x - middle(rect).x) - rect.width / 2 <= reach &&
    (x < rect.x || x > right(rect));
  const rows = partsOf(shapes, 'row');
  const drawn = scene.plan.partitions;
  const clients = scene.cards.filter(({ kind, isDown }) => (kind === 'producer' || kind === 'consumer') && !isDown);
  return clients.flatMap((card) => {
    // Free play's card stands for the producer with the chosen acks.
    const chosen = board.producers.find(({ node, acks }) => card.nodes.includes(node) && acks === frame.acks)?.node;
    const node = card.nodes.length > 1 ? chosen : card.nodes[0];
    const contacts = board.stage?.clients.find((client) => client.node === node)?.contacts ?? [];
    const arrows = clientLines(picture).flatMap(({ ends, look }) => {
      // A rejected record stands between the arrow and its row.
      const [stopped] = partsOf(shapes, 'stopped');
      const edgeOf = (row: Shape) =>
        stopped && overlaps(inflate(stopped.rect, 6, 0), row.rect) ? [row, stopped] : [row];
      const row = rows.find((row) => ends.some((end) => edgeOf(row).some((edge) => isAtSide(edge, end, 4))));
      return row && ends.some((end) => isAtSide(card, end, 5)) ? { broker: Number(row.key), look } : [];
    });
    const used = contacts.filter(({ partition }) => drawn.some(({ name }) => name === partition));
    if (drawn.length === 1 && used.length > 0 && arrows.length === 0 && !board.racks) return `${node} has no arrow`;
    return arrows.flatMap(({ broker, look }) => {
      onArrow(look);
      if (!used.some((contact) => contact.broker === broker)) return `${node} does not use b${broker}`;
      const responds = board.brokers.some(({ id, state }) => id === broker && state !== 'down' && state !== 'paused');
      const hasFault = linkState(faultyLinks(frame), `${node}`, `b${broker}`) !== null;
      const isRight = look === 'wire' ? responds : !responds || hasFault;
      return isRight ? [] : `the arrow of ${node} to b${broker} is a ${look}`;
    });
  });
}

/**
 * The brokers that the engine says a client uses are those that its requests go to. A request that was sent in the
 * board's own instant can't be from before a change of its metadata.
 */
export function wrongContacts({ frame: { board } }: Picture, onRequest: () => void): string[] {
  const requests = board.messages.filter(
    ({ kind, sentAt }) => /^(produce|consumer-fetch)$/.test(kind) && sentAt === board.time,
  );
  return requests.flatMap(({ from, to, parts }) =>
    parts.flatMap(({ partition }) => {
      const contact = board.stage?.clients
        .find(({ node }) => node === from)
        ?.contacts?.find((it) => it.partition === partition);
      if (contact === undefined) return [];
      onRequest();
      return `b${contact.broker}` === to ? [] : `${from} sends to ${to}, but is said to use b${contact.broker}`;
    }),
  );
}
