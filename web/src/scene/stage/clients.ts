// Those who stand around the brokers: producers with the send button, consumers, and the controller.

import type { ConsumerView, ProducerView } from '../../engine/view';
import { FREE_PLAY_PRODUCERS } from '../../model/free_play';
import { boardText } from '../../text/board';
import { language } from '../../text/language';
import { stageText as text } from '../../text/stage';
import { inEnglish } from '../../text/translation';
import type { Frame } from '../frame';
import { bottom, middle, type Point, type Rect, right } from '../geometry';
import { lengthOf } from '../length';
import { CLIENTS_HEIGHT, type StageLayout, smallText } from './layout';
import { type ListedRecord, RECORD_LINE, type RecordLine, readRecords, recordLines, toldRecords } from './record_list';
import { hasSign, isLit } from './subjects';

export interface Client {
  kind: 'producer' | 'consumer' | 'controller';
  node: string;
  name: string;
  lines: string[];
  /** What it was told or has read. */
  records?: ListedRecord[];
  look?: 'member' | 'member down' | 'down';
  /** Of a consumer: the broker that it asks. */
  source?: string;
}

export interface ClientScene extends Client {
  rect: Rect;
  lit: boolean;
  /** Those of its records that have room. */
  list?: RecordLine[];
}

export interface ClientsScene {
  clients: ClientScene[];
  send: { rect: Rect; hasAcks: boolean } | null;
  /** In free play: what the producer behind the send button was told. */
  told: { rect: Rect; list: RecordLine[] } | null;
  /** Where the messages of a process that is no broker begin and end. */
  door(node: string): Point;
}

/** Heights in em, beside the brokers. */
export const CLIENT = 5.8;
const BUTTON = 3.4;
const SEND = 14.6;
const LOSE_ANSWER = 2.7;
/** Of a client's records. */
const MOST_LINES = 8;

/** In em of the small text: a line of words, and what a client needs besides its lines. */
const [TEXT_LINE, PADDING] = [1.3, 1.2];

/** What a stage with groups or transactions changes. */
interface Extension {
  /** On a wide stage, consumers stand below this, and producers leave so many px for their buttons. */
  taken: number;
  buttons: number;
  reword(client: Client): Client;
}

export function clientsScene(
  frame: Frame,
  layout: StageLayout,
  cards: ReadonlyMap<string, Rect>,
  partitions: readonly string[],
  { taken, buttons, reword }: Extension = { taken: 0, buttons: 0, reword: (client) => client },
): ClientsScene {
  const { board, live, canAct } = frame;
  const hasButton = live && canAct;
  const own = board.producers.filter(({ node }) => hasButton && FREE_PLAY_PRODUCERS.includes(node));
  const producers = board.producers.filter((one) => !own.includes(one)).map((one) => reword(producerOf(one)));
  for (const raw of board.rawClients ?? []) {
    // Those of a story's set-up only prepare the log.
    const records = toldRecords([raw], 0);
    if (records.length > 0) producers.push({ kind: 'producer', node: raw.node, name: raw.node, lines: [], records });
  }
  const consumers = board.consumers.map((consumer) => reword(consumerOf(consumer, frame, partitions)));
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
  const { placed, send, toldRect, door } =
    layout.shape === 'wide'
      ? beside(frame, layout, producers, consumers, cards, taken, buttons)
      : below(hasButton, layout, [...producers, ...(layout.shape === 'narrow' ? controllers : []), ...consumers]);
  const { body, em } = layout;
  if (layout.shape !== 'narrow')
    placed.push(
      ...controllers.map((one) => ({ ...one, rect: { x: body.x, y: 0, width: 9 * em, height: body.y - 0.3 * em } })),
    );

  const size = smallText(em);
  const said = language ? inEnglish(frame.caption) : `${frame.caption?.headline} ${frame.caption?.text}`;
  const named = live ? [] : (said.match(/[\w-]+/g) ?? []);
  const listIn = ({ width, height }: Rect, records: ListedRecord[] = [], textLines: number, padding: number) => {
    const count = Math.floor((height / size - textLines * TEXT_LINE - padding) / RECORD_LINE + 0.01);
    return recordLines(records, width - 0.6 * size, count, size, named);
  };
  const clients = placed.map((client) => {
    const isOnlyOne = placed.filter(({ kind }) => kind === client.kind).length === 1;
    const lit = isLit(frame, client.node) || (isOnlyOne && client.kind !== 'controller' && hasSign(frame, client.kind));
    const lines = client.lines.filter(Boolean);
    if (layout.shape === 'wide')
      return { ...client, lines, lit, list: listIn(client.rect, client.records, 1 + lines.length, 0.7) };
    // Below the brokers there is room for the name and little more, and records say the most.
    const list = listIn(client.rect, client.records, 1, 0);
    return { ...client, lines: fittingBelow({ ...client, lines }, list.length > 0, layout), lit, list };
  });
  return {
    clients,
    send,
    told: toldRect && { rect: toldRect, list: listIn(toldRect, toldRecords(own, 0), 1, 0) },
    door(node) {
      const client = clients.find((one) => one.node === node);
      return client === undefined ? door : doorOf(client, layout);
    },
  };
}

const widthOf = (words: string, em: number) => lengthOf(words, smallText(em)) * 1.07;

/** Of a client below the brokers. Its words follow its name, or on a narrow stage stand in place of its records. */
function fittingBelow(
  { name, lines, rect }: Client & { rect: Rect },
  hasRecords: boolean,
  { shape, em }: StageLayout,
): string[] {
  const fits = (words: string) => widthOf(words, em) + 0.6 * em <= rect.width;
  if (shape === 'narrow') return hasRecords ? [] : lines.filter(fits);
  return lines.filter((_, index) => fits([name, ...lines.slice(0, index + 1)].join(' · ')));
}

export function doorOf({ rect, kind }: ClientScene, { shape, em }: StageLayout): Point {
  if (rect.y === 0) return { x: rect.x + em, y: bottom(rect) };
  if (shape !== 'wide') return { x: middle(rect).x, y: rect.y };
  return { x: kind === 'consumer' ? rect.x : right(rect), y: rect.y + 1.4 * em };
}

interface Arranged extends Pick<ClientsScene, 'send'> {
  toldRect: Rect | null;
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
  buttons: number,
): Arranged {
  const column = (y: number, height: number) => ({ x: 0, y, width: body.x - 1.1 * em, height });
  const size = smallText(em);
  const textHeight = ({ lines }: Client) => ((1 + lines.filter(Boolean).length) * TEXT_LINE + PADDING) * size;
  // Each gets the height of its words, and an equal share of the rest for its records.
  const stack = (clients: Client[], within: Rect) => {
    const spare = (within.height - clients.reduce((sum, one) => sum + textHeight(one), 0)) / clients.length;
    let y = within.y;
    return clients.flatMap((client) => {
      const list = recordLines(client.records ?? [], within.width - 0.6 * size, MOST_LINES, size);
      const wanted = Math.max(list.length, 2) * RECORD_LINE * size;
      const height = Math.max(2 * em, textHeight(client) + Math.min(spare, wanted));
      y += height;
      return y > bottom(within) + 1 ? [] : { ...client, rect: { ...within, y: y - height, height: height - 0.3 * em } };
    });
  };
  const levelOf = ({ source = '' }: Client) => (cards.get(source) ?? body).y;
  let free = Math.max(body.y, taken);
  const x = right(body) + aside + 0.4 * em;
  const side = { x, y: free, width: width - x, height: bottom(body) - free };
  const readers = stack(
    consumers.toSorted((a, b) => levelOf(a) - levelOf(b)),
    side,
  ).map((client, index, all) => {
    const step = client.rect.height + 0.3 * em;
    const rest = all.slice(index).reduce((sum, { rect }) => sum + rect.height + 0.3 * em, 0);
    const y = Math.max(free, Math.min(levelOf(client), bottom(body) - rest));
    free = y + step;
    return { ...client, rect: { ...client.rect, y } };
  });
  const door = { x: body.x - 1.1 * em, y: body.y + (BUTTON / 2) * em };
  if (live && canAct) {
    const rect = column(body.y, Math.max(13 * em, Math.min((SEND + LOSE_ANSWER) * em, body.height - 5.5 * em)));
    const free = bottom(body) - bottom(rect) - 0.8 * em;
    const toldRect = column(bottom(rect) + 0.8 * em, producers.length === 0 ? free : Math.min(5 * em, free));
    const others = stack(producers, column(bottom(toldRect), bottom(body) - bottom(toldRect) - buttons));
    return { placed: [...others, ...readers], send: { rect, hasAcks: true }, toldRect, door };
  }
  const needed = producers.reduce((sum, one) => sum + textHeight(one) + 3 * RECORD_LINE * size, buttons);
  const hasAcks = body.height >= needed + SEND * em;
  const height = canAct ? (hasAcks ? SEND : BUTTON) * em : 0;
  const send = canAct ? { rect: column(bottom(body) - height, height), hasAcks } : null;
  const room = body.height - height - (needed + height > body.height ? 0 : buttons);
  return { placed: [...stack(producers, column(body.y, room)), ...readers], send, toldRect: null, door };
}

/** One line of clients under the brokers; in free play the send button follows, where a thumb reaches it. */
function below(hasButton: boolean, { body, em, width, height }: StageLayout, clients: Client[]): Arranged {
  const y = bottom(body) + 0.2 * em;
  const line = hasButton ? (CLIENTS_HEIGHT - 0.1) * em : height - y;
  const room = hasButton ? 9.5 * em : width;
  const shown = clients.slice(-Math.max(1, Math.floor(room / (5.8 * em))));
  // Each gets a share of the room by its longest words.
  const needs = shown.map(
    ({ name, lines, records = [] }) =>
      Math.max(
        4 * em,
        lengthOf(name, smallText(em), { bold: true }),
        ...(records.length > 0 ? records.map(({ words }) => words) : lines).map((words) => widthOf(words, em)),
      ) + em,
  );
  const before = (index: number) => needs.slice(0, index).reduce((sum, need) => sum + need, 0);
  const edge = (index: number) => width - room + (room * before(index)) / before(shown.length);
  const buttons = bottom(body) + CLIENTS_HEIGHT * em;
  return {
    placed: shown.map((client, index) => ({
      ...client,
      rect: { x: edge(index), y, width: edge(index + 1) - edge(index), height: line },
    })),
    send: hasButton ? { rect: { x: 0, y: buttons, width, height: height - buttons }, hasAcks: true } : null,
    toldRect: hasButton ? { x: 0, y, width: width - room, height: line } : null,
    door: { x: 6 * em, y: hasButton ? buttons : y },
  };
}

function producerOf(producer: ProducerView): Client {
  const { node, acks } = producer;
  return { kind: 'producer', node, name: node, lines: [boardText.acks(acks)], records: toldRecords([producer]) };
}

function consumerOf(consumer: ConsumerView, frame: Frame, onStage: readonly string[]): Client {
  const { node, partitions } = consumer;
  const records = readRecords(consumer, onStage);
  const saved = hasSign(frame, 'saved-offsets')
    ? partitions.flatMap(({ saved }) => saved ?? []).map(boardText.saved)
    : [];
  const next = text.readsNext(partitions.flatMap(({ position }) => position ?? []));
  return {
    kind: 'consumer',
    node,
    source: `b${partitions[0]?.readsFrom}`,
    name: node,
    lines: [
      records.length > 0 || node === text.consumer ? '' : text.consumer,
      frame.live ? '' : next,
      ...saved,
      records.length > 0 ? text.hasRead : '',
    ],
    records,
  };
}
