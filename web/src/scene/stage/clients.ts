// Places everything around the brokers: producers, the send button, consumers, and a single controller.

import type { ConsumerView, ProducerView } from '../../engine/view';
import { FREE_PLAY_PRODUCERS } from '../../model/free_play';
import { boardText } from '../../text/board';
import { language } from '../../text/language';
import { stageText as text } from '../../text/stage';
import { inEnglish } from '../../text/translation';
import type { Frame } from '../frame';
import { bottom, middle, type Point, type Rect, right } from '../geometry';
import { textWidth } from '../text_width';
import { CLIENTS_HEIGHT, type StageLayout, smallText } from './layout';
import { type ListedRecord, RECORD_LINE, type RecordLine, readRecords, recordLines, sentRecords } from './record_list';
import { hasSign, isHighlighted } from './subjects';

export interface Client {
  kind: 'producer' | 'consumer' | 'controller';
  node: string;
  name: string;
  lines: string[];
  /** The records that a producer has sent, with their results, or that a consumer has read. */
  records?: ListedRecord[];
  variant?: 'member' | 'member down' | 'down';
  /** For a consumer, the broker that it fetches from. */
  source?: string;
}

export interface ClientScene extends Client {
  rect: Rect;
  highlighted: boolean;
  /** The records that fit, in lines. */
  list?: RecordLine[];
}

export interface ClientsScene {
  clients: ClientScene[];
  send: { rect: Rect; hasAcks: boolean } | null;
  /** In free play, the results of the records sent with the send button. */
  results: { rect: Rect; list: RecordLine[] } | null;
  /** The point where the messages of a client or controller begin and end. */
  anchor(node: string): Point;
}

/** Heights in em on a wide stage: of a client, and of the parts of the send form. */
export const CLIENT = 5.8;
const SEND_BUTTON_HEIGHT = 3.4;
const SEND_FORM = 14.6;
const LOSE_ANSWER = 2.7;
/** The most lines used for a client's records. */
const MAX_LINES = 8;

/** In em of the small text: the height of a line of text, and a client's padding. */
const [TEXT_LINE, PADDING] = [1.3, 1.2];

/** Adjustments for a stage with groups or transactions. */
interface Extension {
  /** On a wide stage, consumers are placed below this y coordinate. */
  consumersTop: number;
  /** px reserved in the producers' column for transaction buttons. */
  buttons: number;
  reword(client: Client): Client;
}

/** Places the clients around the brokers' `cards`. `partitions` are those on the stage; consumers list only records of these. */
export function clientsScene(
  frame: Frame,
  layout: StageLayout,
  cards: ReadonlyMap<string, Rect>,
  partitions: readonly string[],
  { consumersTop, buttons, reword }: Extension = { consumersTop: 0, buttons: 0, reword: (client) => client },
): ClientsScene {
  const { board, live, canAct } = frame;
  const hasButton = live && canAct;
  // Free play's own producers are not drawn: the send button stands for them.
  const freePlayProducers = board.producers.filter(({ node }) => hasButton && FREE_PLAY_PRODUCERS.includes(node));
  const producers = board.producers
    .filter((one) => !freePlayProducers.includes(one))
    .map((one) => reword(producerOf(one)));
  for (const raw of board.rawClients ?? []) {
    // Raw requests in a story's set-up only prepare the log, so only those from time 0 on, or marked ones, are shown.
    const records = sentRecords([raw], 0);
    if (records.length > 0) producers.push({ kind: 'producer', node: raw.node, name: raw.node, lines: [], records });
  }
  const consumers = board.consumers.map((consumer) => reword(consumerOf(consumer, frame, partitions)));
  const showsController =
    frame.idleMessages ||
    hasSign(frame, 'controller') ||
    board.messages.some(({ kind }) => kind.startsWith('alter-partition'));
  const controllers = (board.quorum === undefined ? board.controllers : [])
    .filter(
      ({ state, node }) =>
        state !== 'running' || frame.focus.includes(node) || (showsController && layout.shape !== 'narrow'),
    )
    .map(
      ({ node, state }): Client => ({
        kind: 'controller',
        node,
        name: text.controller,
        lines: [boardText.state[state]],
      }),
    );
  const { placed, send, resultsRect, anchor } =
    layout.shape === 'wide'
      ? placeBeside(frame, layout, producers, consumers, cards, consumersTop, buttons)
      : placeBelow(hasButton, layout, [...producers, ...(layout.shape === 'narrow' ? controllers : []), ...consumers]);
  const { body, em } = layout;
  if (layout.shape !== 'narrow')
    placed.push(
      ...controllers.map((one) => ({ ...one, rect: { x: body.x, y: 0, width: 9 * em, height: body.y - 0.3 * em } })),
    );

  const size = smallText(em);
  const captionText = language ? inEnglish(frame.caption) : `${frame.caption?.headline} ${frame.caption?.text}`;
  const captionWords = live ? [] : (captionText.match(/[\w-]+/g) ?? []);
  const listIn = ({ width, height }: Rect, records: ListedRecord[] = [], textLines: number, padding: number) => {
    const count = Math.floor((height / size - textLines * TEXT_LINE - padding) / RECORD_LINE + 0.01);
    return recordLines(records, width - 0.6 * size, count, size, captionWords);
  };
  const clients = placed.map((client) => {
    const isOnlyOne = placed.filter(({ kind }) => kind === client.kind).length === 1;
    const highlighted =
      isHighlighted(frame, client.node) || (isOnlyOne && client.kind !== 'controller' && hasSign(frame, client.kind));
    const lines = client.lines.filter(Boolean);
    if (layout.shape === 'wide')
      return { ...client, lines, highlighted, list: listIn(client.rect, client.records, 1 + lines.length, 0.7) };
    // Below the brokers there is little space, and records matter more than text.
    const list = listIn(client.rect, client.records, 1, 0);
    return { ...client, lines: fittingBelow({ ...client, lines }, list.length > 0, layout), highlighted, list };
  });
  return {
    clients,
    send,
    results: resultsRect && { rect: resultsRect, list: listIn(resultsRect, sentRecords(freePlayProducers, 0), 1, 0) },
    anchor(node) {
      const client = clients.find((one) => one.node === node);
      return client === undefined ? anchor : anchorOf(client, layout);
    },
  };
}

/** The width in px of small text, with a safety margin of 7%. */
const widthOf = (words: string, em: number) => textWidth(words, smallText(em)) * 1.07;

/**
 * The lines that fit a client below the brokers. They follow its name; on a narrow stage they appear only if it has no records.
 */
function fittingBelow(
  { name, lines, rect }: Client & { rect: Rect },
  hasRecords: boolean,
  { shape, em }: StageLayout,
): string[] {
  const fits = (words: string) => widthOf(words, em) + 0.6 * em <= rect.width;
  if (shape === 'narrow') return hasRecords ? [] : lines.filter(fits);
  return lines.filter((_, index) => fits([name, ...lines.slice(0, index + 1)].join(' · ')));
}

/** The point on a client's edge where its messages begin and end. */
export function anchorOf({ rect, kind }: ClientScene, { shape, em }: StageLayout): Point {
  // Only the controller is at the very top.
  if (rect.y === 0) return { x: rect.x + em, y: bottom(rect) };
  if (shape !== 'wide') return { x: middle(rect).x, y: rect.y };
  return { x: kind === 'consumer' ? rect.x : right(rect), y: rect.y + 1.4 * em };
}

interface Arrangement extends Pick<ClientsScene, 'send'> {
  resultsRect: Rect | null;
  placed: (Client & { rect: Rect })[];
  /** The anchor for messages of clients that are not drawn. */
  anchor: Point;
}

/** The wide arrangement: producers on the left, and each consumer on the right beside the broker that it reads from. */
function placeBeside(
  { live, canAct }: Frame,
  { body, em, width, aside }: StageLayout,
  producers: Client[],
  consumers: Client[],
  cards: ReadonlyMap<string, Rect>,
  consumersTop: number,
  buttons: number,
): Arrangement {
  const column = (y: number, height: number) => ({ x: 0, y, width: body.x - 1.1 * em, height });
  const size = smallText(em);
  const textHeight = ({ lines }: Client) => ((1 + lines.filter(Boolean).length) * TEXT_LINE + PADDING) * size;
  // Each gets the height of its words, and an equal share of the rest for its records.
  const stack = (clients: Client[], within: Rect) => {
    const spare = (within.height - clients.reduce((sum, one) => sum + textHeight(one), 0)) / clients.length;
    let y = within.y;
    return clients.flatMap((client) => {
      const list = recordLines(client.records ?? [], within.width - 0.6 * size, MAX_LINES, size);
      const wanted = Math.max(list.length, 2) * RECORD_LINE * size;
      const height = Math.max(2 * em, textHeight(client) + Math.min(spare, wanted));
      y += height;
      return y > bottom(within) + 1 ? [] : { ...client, rect: { ...within, y: y - height, height: height - 0.3 * em } };
    });
  };
  const sourceY = ({ source = '' }: Client) => (cards.get(source) ?? body).y;
  let nextY = Math.max(body.y, consumersTop);
  const x = right(body) + aside + 0.4 * em;
  const side = { x, y: nextY, width: width - x, height: bottom(body) - nextY };
  // Each consumer is level with its broker, as far as the consumers above and below it allow.
  const placedConsumers = stack(
    consumers.toSorted((a, b) => sourceY(a) - sourceY(b)),
    side,
  ).map((client, index, all) => {
    const step = client.rect.height + 0.3 * em;
    const rest = all.slice(index).reduce((sum, { rect }) => sum + rect.height + 0.3 * em, 0);
    const y = Math.max(nextY, Math.min(sourceY(client), bottom(body) - rest));
    nextY = y + step;
    return { ...client, rect: { ...client.rect, y } };
  });
  const anchor = { x: body.x - 1.1 * em, y: body.y + (SEND_BUTTON_HEIGHT / 2) * em };
  // In free play the send button is at the top of the left column. In a story it is at the bottom.
  if (live && canAct) {
    const rect = column(body.y, Math.max(13 * em, Math.min((SEND_FORM + LOSE_ANSWER) * em, body.height - 5.5 * em)));
    const free = bottom(body) - bottom(rect) - 0.8 * em;
    const resultsRect = column(bottom(rect) + 0.8 * em, producers.length === 0 ? free : Math.min(5 * em, free));
    const others = stack(producers, column(bottom(resultsRect), bottom(body) - bottom(resultsRect) - buttons));
    return { placed: [...others, ...placedConsumers], send: { rect, hasAcks: true }, resultsRect, anchor };
  }
  const needed = producers.reduce((sum, one) => sum + textHeight(one) + 3 * RECORD_LINE * size, buttons);
  const hasAcks = body.height >= needed + SEND_FORM * em;
  const height = canAct ? (hasAcks ? SEND_FORM : SEND_BUTTON_HEIGHT) * em : 0;
  const send = canAct ? { rect: column(bottom(body) - height, height), hasAcks } : null;
  const available = body.height - height - (needed + height > body.height ? 0 : buttons);
  return {
    placed: [...stack(producers, column(body.y, available)), ...placedConsumers],
    send,
    resultsRect: null,
    anchor,
  };
}

/** On a medium or narrow stage: one line of clients below the brokers. In free play the send button is below them. */
function placeBelow(hasButton: boolean, { body, em, width, height }: StageLayout, clients: Client[]): Arrangement {
  const y = bottom(body) + 0.2 * em;
  const line = hasButton ? (CLIENTS_HEIGHT - 0.1) * em : height - y;
  const available = hasButton ? 9.5 * em : width;
  const shown = clients.slice(-Math.max(1, Math.floor(available / (5.8 * em))));
  // Each client gets a share of the width in proportion to its longest text.
  const neededWidths = shown.map(
    ({ name, lines, records = [] }) =>
      Math.max(
        4 * em,
        textWidth(name, smallText(em), { bold: true }),
        ...(records.length > 0 ? records.map(({ words }) => words) : lines).map((words) => widthOf(words, em)),
      ) + em,
  );
  const before = (index: number) => neededWidths.slice(0, index).reduce((sum, need) => sum + need, 0);
  const edge = (index: number) => width - available + (available * before(index)) / before(shown.length);
  const buttons = bottom(body) + CLIENTS_HEIGHT * em;
  return {
    placed: shown.map((client, index) => ({
      ...client,
      rect: { x: edge(index), y, width: edge(index + 1) - edge(index), height: line },
    })),
    send: hasButton ? { rect: { x: 0, y: buttons, width, height: height - buttons }, hasAcks: true } : null,
    resultsRect: hasButton ? { x: 0, y, width: width - available, height: line } : null,
    anchor: { x: 6 * em, y: hasButton ? buttons : y },
  };
}

function producerOf(producer: ProducerView): Client {
  const { node, acks, latency } = producer;
  const records = sentRecords([producer]);
  const newest = records.findLast(({ isDone }) => isDone);
  if (newest && latency !== undefined) newest.words = text.took(newest.words, latency);
  return { kind: 'producer', node, name: node, lines: [boardText.acks(acks)], records };
}

/** A consumer's text: its next offsets, its committed offsets if the caption is about them, and the records that it has read. */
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
