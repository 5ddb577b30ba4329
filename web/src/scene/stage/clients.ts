// Those who stand around the brokers: producers with the send button, consumers, and the controller.

import type { ConsumerView, ProducerView } from '../../engine/view';
import { FREE_PLAY_PRODUCERS } from '../../model/free_play';
import { boardText } from '../../text/board';
import { stageText as text } from '../../text/stage';
import type { Frame } from '../frame';
import { bottom, middle, type Point, type Rect, right } from '../geometry';
import { CLIENTS_HEIGHT, type StageLayout } from './layout';
import { hasSign, isLit } from './subjects';

interface Client {
  kind: 'producer' | 'consumer' | 'controller';
  node: string;
  name: string;
  lines: string[];
  /** Of a consumer: the broker that it asks. */
  source?: string;
}

export interface ClientScene extends Client {
  rect: Rect;
  lit: boolean;
  look?: 'member' | 'member down' | 'down';
}

export interface ClientsScene {
  clients: ClientScene[];
  send: { rect: Rect; hasAcks: boolean } | null;
  /** In free play: where it is said what came of the last record. */
  outcome: Rect | null;
  /** Where the messages of a process that is no broker begin and end. */
  door(node: string): Point;
}

/** Heights in em, beside the brokers. */
export const CLIENT = 5.8;
const BUTTON = 3.4;
const SEND = 14.6;

/** On a wide stage, consumers stand below `taken`. */
export function clientsScene(
  frame: Frame,
  layout: StageLayout,
  cards: ReadonlyMap<string, Rect>,
  taken = 0,
): ClientsScene {
  const { board, live, canAct } = frame;
  const hasButton = live && canAct;
  const producers = board.producers
    .filter(({ node }) => !hasButton || !FREE_PLAY_PRODUCERS.includes(node))
    .map(producerOf);
  const consumers = board.consumers.map((consumer) => consumerOf(consumer, frame));
  const isWanted =
    frame.idleMessages ||
    hasSign(frame, 'controller') ||
    board.messages.some(({ kind }) => kind.startsWith('alter-partition'));
  const controllers = (board.quorum === undefined ? board.controllers : [])
    .filter(
      ({ state, node }) => state !== 'running' || frame.focus.includes(node) || (isWanted && layout.shape !== 'narrow'),
    )
    .map(
      ({ node, state }): Client => ({
        kind: 'controller',
        node,
        name: text.controller,
        lines: [boardText.state[state]],
      }),
    );
  const { placed, send, outcome, door } =
    layout.shape === 'wide'
      ? beside(frame, layout, producers, consumers, cards, taken)
      : below(hasButton, layout, [...producers, ...(layout.shape === 'narrow' ? controllers : []), ...consumers]);
  const { body, em } = layout;
  if (layout.shape !== 'narrow')
    placed.push(
      ...controllers.map((one) => ({ ...one, rect: { x: body.x, y: 0, width: 9 * em, height: body.y - 0.3 * em } })),
    );

  const clients = placed.map((client) => {
    const isOnlyOne = placed.filter(({ kind }) => kind === client.kind).length === 1;
    const lit = isLit(frame, client.node) || (isOnlyOne && client.kind !== 'controller' && hasSign(frame, client.kind));
    return { ...client, lines: client.lines.filter(Boolean), lit };
  });
  return {
    clients,
    send,
    outcome,
    door(node) {
      const client = clients.find((one) => one.node === node);
      return client === undefined ? door : doorOf(client, layout);
    },
  };
}

export function doorOf({ rect, kind }: ClientScene, { shape, em }: StageLayout): Point {
  if (rect.y === 0) return { x: rect.x + em, y: bottom(rect) };
  if (shape !== 'wide') return { x: middle(rect).x, y: rect.y };
  return { x: kind === 'consumer' ? rect.x : right(rect), y: rect.y + 1.4 * em };
}

interface Arranged extends Pick<ClientsScene, 'send' | 'outcome'> {
  placed: (Client & { rect: Rect })[];
  /** For clients that are not drawn. */
  door: Point;
}

/** Producers on the left, consumers on the right beside the broker that each reads from. */
function beside(
  { live, canAct }: Frame,
  { body, em, width, aside }: StageLayout,
  producers: Client[],
  consumers: Client[],
  cards: ReadonlyMap<string, Rect>,
  taken: number,
): Arranged {
  const column = (y: number, height: number) => ({ x: 0, y, width: body.x - 1.1 * em, height });
  const stack = (clients: Client[], within: Rect) => {
    const each = Math.max(2 * em, Math.min(CLIENT * em, within.height / clients.length));
    return clients.slice(0, Math.max(0, Math.floor(within.height / each + 0.01))).map((client, index) => ({
      ...client,
      rect: { ...within, y: within.y + index * each, height: each - 0.3 * em },
    }));
  };
  const levelOf = ({ source = '' }: Client) => middle(cards.get(source) ?? body).y - 1.4 * em;
  let free = Math.max(body.y, taken);
  const x = right(body) + aside + 0.4 * em;
  const side = { x, y: free, width: width - x, height: bottom(body) - free };
  const readers = stack(
    consumers.toSorted((a, b) => levelOf(a) - levelOf(b)),
    side,
  ).map((client, index, all) => {
    const step = client.rect.height + 0.3 * em;
    const y = Math.max(free, Math.min(levelOf(client), bottom(body) - (all.length - index) * step));
    free = y + step;
    return { ...client, rect: { ...client.rect, y } };
  });
  const door = { x: body.x - 1.1 * em, y: body.y + (BUTTON / 2) * em };
  if (live && canAct) {
    const rect = column(body.y, SEND * em);
    const outcome = column(bottom(rect) + 0.6 * em, Math.min(8 * em, body.height - (SEND + 0.6) * em));
    const others = stack(producers, column(bottom(outcome), bottom(body) - bottom(outcome)));
    return { placed: [...others, ...readers], send: { rect, hasAcks: true }, outcome, door };
  }
  const hasAcks = body.height >= (producers.length * CLIENT + SEND) * em;
  const height = canAct ? (hasAcks ? SEND : BUTTON) * em : 0;
  const send = canAct ? { rect: column(bottom(body) - height, height), hasAcks } : null;
  return { placed: [...stack(producers, column(body.y, body.height - height)), ...readers], send, outcome: null, door };
}

/** One line of clients under the brokers; in free play the send button follows, where a thumb reaches it. */
function below(hasButton: boolean, { body, em, width, height }: StageLayout, clients: Client[]): Arranged {
  const y = bottom(body) + 0.2 * em;
  const line = hasButton ? (CLIENTS_HEIGHT - 0.3) * em : height - y;
  const room = hasButton ? 8.2 * em : width;
  const shown = clients.slice(-Math.max(1, Math.floor(room / (5 * em))));
  const each = room / shown.length;
  const buttons = bottom(body) + CLIENTS_HEIGHT * em;
  return {
    placed: shown.map((client, index) => ({
      ...client,
      rect: { x: width - room + index * each, y, width: each, height: line },
    })),
    send: hasButton ? { rect: { x: 0, y: buttons, width, height: height - buttons }, hasAcks: true } : null,
    outcome: hasButton ? { x: 0, y, width: width - room, height: line } : null,
    door: { x: 6 * em, y: hasButton ? buttons : y },
  };
}

function producerOf({ node, acks, waiting, inFlight, acknowledged, failed }: ProducerView): Client {
  const count = (number: number, words: (count: number) => string) => (number > 0 ? words(number) : '');
  const lines = [
    boardText.acks(acks),
    count(waiting + inFlight, text.waits),
    count(failed, text.failed),
    count(acknowledged, acks === '0' ? text.unconfirmed : text.acknowledged),
  ];
  return { kind: 'producer', node, name: node, lines };
}

function consumerOf({ node, partitions }: ConsumerView, frame: Frame): Client {
  const saved = hasSign(frame, 'saved-offsets')
    ? partitions.flatMap(({ saved }) => saved ?? []).map(boardText.saved)
    : [];
  const next = text.readsNext(partitions.flatMap(({ position }) => position ?? []));
  return {
    kind: 'consumer',
    node,
    source: `b${partitions[0]?.readsFrom}`,
    name: node,
    lines: [node === text.consumer ? '' : text.consumer, next, ...saved],
  };
}
