// Places everything around the brokers: producers, consumers, a single controller, and the send form (the send button
// with its choice of acks). Each client has a name, some lines of text and a list of records. `em` is the font size in
// px. `layout.body` is the area of the brokers' rows. The caption is the text that explains the picture.

import type { ConsumerView, ProducerView, RawClientView, SentRecordView } from '../../engine/view';
import { FREE_PLAY_PRODUCERS } from '../../model/playback/free_play';
import { boardWords } from '../../text/labels/board';
import { stageWords as text } from '../../text/labels/stage';
import { language } from '../../text/language';
import { englishTextOf } from '../../text/translation';
import type { Frame } from '../frame';
import { bottom, clamp, middle, type Point, type Rect, right, sum } from '../geometry';
import { isProduceRefusal } from '../message';
import { CLIENTS_HEIGHT, labelWidth, type StageLayout, smallFontSize } from './layout';
import * as lists from './record_list';
import { captionMentions, isCaptionAbout, isHighlighted } from './subjects';

export interface Client {
  kind: 'producer' | 'consumer' | 'controller';
  node: string;
  name: string;
  lines: string[];
  /** The records that a producer has sent, with their results, or that a consumer has read. */
  records?: lists.ListedRecord[];
  /** `member` is a consumer that is drawn inside its group's card. */
  variant?: 'member' | 'member down' | 'down';
  /** For a consumer, the node that it fetches from. */
  sourceBroker?: string;
}

type PlacedClient = Client & { rect: Rect };
export type ClientScene = PlacedClient & { isHighlighted: boolean; recordLines?: lists.RecordLine[] };

export interface ClientsScene {
  clients: ClientScene[];
  sendForm: { rect: Rect; hasAcks: boolean } | null;
  /** In free play, the results of the records sent with the send button. */
  sendResults: { rect: Rect; recordLines: lists.RecordLine[] } | null;
  /** Where the messages of clients that are not drawn begin and end. */
  defaultAnchor: Point;
}

type Arrangement = Pick<ClientsScene, 'sendForm' | 'defaultAnchor'> & { placed: PlacedClient[]; resultsRect?: Rect };

/** The parts of the stage that are laid out already, and the space that others have reserved. */
export interface ClientsContext {
  frame: Frame;
  layout: StageLayout;
  /** The rectangle of each broker's row, by node. */
  cards: ReadonlyMap<string, Rect>;
  /** The partitions on the stage. Consumers list only records of these. */
  partitionNames: readonly string[];
  /** The bottom edge of the cards of consumer groups. Other consumers go below it. */
  groupsBottom?: number;
  /** px reserved in the producers' column for the buttons of transactions. */
  buttonsHeight?: number;
}

/** Heights in em on a wide stage. */
const SEND_FORM_HEIGHT = { buttonOnly: 3.4, withAcks: 14.6, minInFreePlay: 13, maxInFreePlay: 17.3 };
/** In em: the gap between two clients. */
const CLIENT_GAP = 0.3;
/** In em: the gap between producers and brokers. */
const COLUMN_GAP = 1.1;
/** In em. */
const CONTROLLER_WIDTH = 10.6;
/** In em of the small text. */
const LINE_HEIGHT = 1.3;
/** In em of the small text: a client's padding. */
const PADDING_Y = 1.2;
const PADDING_X = 0.6;
const MAX_RECORD_LINES = 8;
/** Text widths are estimates, so they are enlarged by this factor. */
const WIDTH_SAFETY_FACTOR = 1.07;

/** `reword` lets a caller change the text of each producer and consumer. */
export function clientsScene(context: ClientsContext, reword = (client: Client) => client): ClientsScene {
  const { frame, layout } = context;
  const { board } = frame;
  const { body, em, shape } = layout;
  const hasFreePlayForm = frame.isFreePlay && frame.canAct;
  // Free play's own producers are not drawn: the send button stands for them.
  const formProducers = board.producers.filter(({ node }) => hasFreePlayForm && FREE_PLAY_PRODUCERS.includes(node));
  const producers = [
    ...board.producers.flatMap((view) => (formProducers.includes(view) ? [] : reword(producerOf(view)))),
    ...(board.rawClients ?? []).flatMap((view) => rawProducerOf(view, context)),
  ];
  const consumers = board.consumers.map((consumer) => reword(consumerOf(consumer, context)));
  // The controller is above the brokers. On a narrow stage it is below them, between producers and consumers.
  const controllers = controllersOf(context);
  const controllerRect = { x: body.x, y: 0, width: CONTROLLER_WIDTH * em, height: body.y - CLIENT_GAP * em };
  const above = shape === 'narrow' ? [] : controllers.map((client) => ({ ...client, rect: controllerRect }));
  const below = [...producers, ...(shape === 'narrow' ? controllers : []), ...consumers];
  const { placed, resultsRect, ...arrangement } =
    shape === 'wide' ? placeBeside(context, producers, consumers) : placeBelow(context, below);

  const fontSize = smallFontSize(em);
  const captionText = language ? englishTextOf(frame.caption) : `${frame.caption?.headline} ${frame.caption?.text}`;
  const namesInCaption = frame.isFreePlay ? [] : (captionText.match(/[\w-]+/g) ?? []);
  /** `textHeight` is what the text above the records takes, in em of the small text. */
  const recordLinesIn = ({ width, height }: Rect, records: lists.ListedRecord[] = [], textHeight = LINE_HEIGHT) => {
    const maxLines = Math.floor((height / fontSize - textHeight) / lists.RECORD_LINE_HEIGHT + 0.01);
    return lists.arrangeRecords(records, { width: width - PADDING_X * fontSize, maxLines, fontSize, namesInCaption });
  };
  const clients = [...placed, ...above].map((client): ClientScene => {
    const { kind, node, rect, records, lines } = client;
    const isOnlyOne = placed.filter((other) => other.kind === kind).length === 1;
    const isSubject = isHighlighted(frame, node) || (isOnlyOne && kind !== 'controller' && isCaptionAbout(frame, kind));
    const textHeight = shape === 'wide' ? (1 + lines.length) * LINE_HEIGHT + 0.7 : LINE_HEIGHT;
    const scene = { ...client, isHighlighted: isSubject, recordLines: recordLinesIn(rect, records, textHeight) };
    return shape === 'wide' ? scene : { ...scene, lines: linesFittingBelow(scene, layout) };
  });
  const results = lists.sentRecords(formProducers.flatMap(sentSinceBegin));
  const sendResults = resultsRect ? { rect: resultsRect, recordLines: recordLinesIn(resultsRect, results) } : null;
  return { ...arrangement, clients, sendResults };
}

/**
 * Below the brokers, a client's lines follow its name. A narrow stage has space for either the lines or the records.
 */
function linesFittingBelow({ name, lines, rect, recordLines }: ClientScene, { shape, em }: StageLayout): string[] {
  const fits = (label: string) => labelWidth(label, em) * WIDTH_SAFETY_FACTOR + PADDING_X * em <= rect.width;
  if (shape === 'narrow') return recordLines?.length ? [] : lines.filter(fits);
  return lines.filter((_, index) => fits([name, ...lines.slice(0, index + 1)].join(' · ')));
}

/** The point on a client's edge where its messages begin and end. */
export function clientAnchor(scene: ClientsScene & { layout: StageLayout }, node: string): Point {
  const { rect, kind } = scene.clients.find((client) => client.node === node) ?? {};
  const { shape, em } = scene.layout;
  if (rect === undefined) return scene.defaultAnchor;
  if (kind === 'controller' && shape !== 'narrow') return { x: rect.x, y: middle(rect).y };
  if (shape !== 'wide') return { x: middle(rect).x, y: rect.y };
  return { x: kind === 'consumer' ? rect.x : right(rect), y: rect.y + 1.4 * em };
}

const textHeightOf = ({ lines }: Client, em: number) =>
  ((1 + lines.length) * LINE_HEIGHT + PADDING_Y) * smallFontSize(em);

/**
 * Stacks as many clients as fit into a column. Each gets the height of its text, and an equal share of the rest for
 * records.
 */
function stack(clients: Client[], column: Rect, em: number): PlacedClient[] {
  const fontSize = smallFontSize(em);
  const spareHeight = (column.height - sum(clients.map((client) => textHeightOf(client, em)))) / clients.length;
  const space = { width: column.width - PADDING_X * fontSize, maxLines: MAX_RECORD_LINES, fontSize };
  let y = column.y;
  return clients.flatMap((client) => {
    const wantedLines = Math.max(2, lists.arrangeRecords(client.records ?? [], space).length);
    // The last client may also use what the others have left over.
    const leftOver = client === clients.at(-1) ? bottom(column) - y - textHeightOf(client, em) : spareHeight;
    const recordsHeight = Math.min(Math.max(spareHeight, leftOver), wantedLines * lists.RECORD_LINE_HEIGHT * fontSize);
    const height = Math.max(2 * em, textHeightOf(client, em) + recordsHeight);
    const rect = { ...column, y, height: height - CLIENT_GAP * em };
    y += height;
    return y > bottom(column) + 1 ? [] : { ...client, rect };
  });
}

/**
 * On the right, each consumer is level with the broker that it reads from, as far as those above and below it allow.
 */
function placeConsumers({ layout, cards, groupsBottom = 0 }: ClientsContext, consumers: Client[]): PlacedClient[] {
  const { body, em, width, quorumWidth } = layout;
  const sourceY = ({ sourceBroker = '' }: Client) => (cards.get(sourceBroker) ?? body).y;
  const x = right(body) + quorumWidth + 0.4 * em;
  let freeY = Math.max(body.y, groupsBottom);
  const column = { x, y: freeY, width: width - x, height: bottom(body) - freeY };
  const topFirst = consumers.toSorted((a, b) => sourceY(a) - sourceY(b));
  return stack(topFirst, column, em).map((client, index, all) => {
    const heightOfRest = sum(all.slice(index).map(({ rect }) => rect.height + CLIENT_GAP * em));
    const rect = { ...client.rect, y: clamp(sourceY(client), freeY, bottom(body) - heightOfRest) };
    freeY = bottom(rect) + CLIENT_GAP * em;
    return { ...client, rect };
  });
}

/**
 * On a wide stage, producers and the send form share the left column. The form is at its top in free play, else at its
 * bottom.
 */
function placeBeside(context: ClientsContext, producers: Client[], consumers: Client[]): Arrangement {
  const { frame, buttonsHeight = 0 } = context;
  const { body, em } = context.layout;
  const { buttonOnly, withAcks, minInFreePlay, maxInFreePlay } = SEND_FORM_HEIGHT;
  const column = (y: number, height: number) => ({ x: 0, y, width: body.x - COLUMN_GAP * em, height });
  const withProducersIn = (y: number, height: number) => ({
    placed: [...stack(producers, column(y, height), em), ...placeConsumers(context, consumers)],
    defaultAnchor: { x: body.x - COLUMN_GAP * em, y: body.y + (buttonOnly / 2) * em },
  });
  if (frame.isFreePlay && frame.canAct) {
    const minResultsHeight = 5 * em;
    const gap = 0.8 * em;
    const rect = column(body.y, clamp(body.height - 1.1 * minResultsHeight, minInFreePlay * em, maxInFreePlay * em));
    const freeHeight = bottom(body) - bottom(rect) - gap;
    const resultsHeight = producers.length === 0 ? freeHeight : Math.min(minResultsHeight, freeHeight);
    const resultsRect = column(bottom(rect) + gap, resultsHeight);
    const y = bottom(resultsRect);
    return { ...withProducersIn(y, bottom(body) - y - buttonsHeight), sendForm: { rect, hasAcks: true }, resultsRect };
  }
  const threeRecordLines = 3 * lists.RECORD_LINE_HEIGHT * smallFontSize(em);
  const neededHeight = sum(producers.map((client) => textHeightOf(client, em) + threeRecordLines)) + buttonsHeight;
  const hasAcks = body.height >= neededHeight + withAcks * em;
  const formHeight = (hasAcks ? withAcks : buttonOnly) * em;
  const sendForm = frame.canAct ? { rect: column(bottom(body) - formHeight, formHeight), hasAcks } : null;
  const freeHeight = body.height - (sendForm ? formHeight : 0);
  return { ...withProducersIn(body.y, freeHeight - (neededHeight > freeHeight ? 0 : buttonsHeight)), sendForm };
}

/** On a medium or narrow stage: one line of clients below the brokers. In free play the send form is below them. */
function placeBelow({ frame, layout, groupsBottom = 0 }: ClientsContext, clients: Client[]): Arrangement {
  const { body, em, width, height } = layout;
  const hasForm = frame.isFreePlay && frame.canAct;
  const top = Math.max(bottom(body), groupsBottom);
  const y = top + 0.2 * em;
  const formY = top + CLIENTS_HEIGHT * em;
  const line = { x: 0, y, width, height: hasForm ? (CLIENTS_HEIGHT - 0.1) * em : height - y };
  const clientsWidth = hasForm ? 9.5 * em : width;
  const minClientWidth = 5.8 * em;
  const visible = clients.slice(-Math.max(1, Math.floor(clientsWidth / minClientWidth)));
  // Each client gets a share of the width in proportion to its longest text.
  const weights = visible.map(({ name, lines, records = [] }) => {
    const labels = records.length > 0 ? records.map(({ label }) => label) : lines;
    const labelWidths = labels.map((label) => labelWidth(label, em) * WIDTH_SAFETY_FACTOR);
    return Math.max(4 * em, labelWidth(name, em, { bold: true }), ...labelWidths) + em;
  });
  const xOf = (index: number) => width - (clientsWidth * sum(weights.slice(index))) / sum(weights);
  const placed = visible.map((client, i) => ({ ...client, rect: { ...line, x: xOf(i), width: xOf(i + 1) - xOf(i) } }));
  const defaultAnchor = { x: 6 * em, y: hasForm ? formY : y };
  if (!hasForm) return { placed, defaultAnchor, sendForm: null };
  const sendForm = { rect: { x: 0, y: formY, width, height: height - formY }, hasAcks: true };
  return { placed, defaultAnchor, sendForm, resultsRect: { ...line, width: width - clientsWidth } };
}

/**
 * `told` has a producer's records with their results. Those of a story's set-up (before time 0) are listed only if lost
 * or the like.
 */
export const sentSinceBegin = ({ told = [] }: Pick<ProducerView, 'told'>) =>
  told.filter(({ sentAt, mark }) => sentAt >= 0 || mark !== null);

function producerOf({ node, acks, latency, told = [] }: ProducerView): Client {
  const records = lists.sentRecords(told);
  const newest = records.findLast(({ isDone }) => isDone);
  if (newest && latency !== undefined) newest.label = text.took({ result: newest.label, micros: latency });
  return { kind: 'producer', node, name: node, lines: [boardWords.acks({ acks })], records };
}

/**
 * A raw client sends single Produce requests that a story spells out. Their acks and sequence numbers show if the
 * caption names them.
 */
function rawProducerOf(client: RawClientView, { frame, layout }: ClientsContext): Client[] {
  // Reads an option from the story line that sent a record. The record's `act` is the position just before that line
  // ran.
  const optionOf = (name: string, act = 0) =>
    frame.timeline.acts.find(({ position }) => position === act + 1)?.line.match(` ${name}=(\\w+)`)?.[1];
  // The label of a lost or duplicated record (one with a `mark`) is long already, so it gets its acks only if the
  // caption names them.
  const acksOf = ({ act, mark, result }: SentRecordView) => {
    const acks = optionOf('acks', act);
    const isAcksInCaption = layout.shape === 'wide' && result === 'written' && captionMentions(frame, `acks=${acks}`);
    return mark === null || isAcksInCaption ? acks : undefined;
  };
  const sent = sentSinceBegin(client);
  const records = lists.sentRecords(sent, captionMentions(frame, 'acks=') ? acksOf : undefined);
  const isOutdated = layout.shape === 'wide' && client.outdated;
  for (const record of records.filter(({ label }) => isOutdated && label === text.told.failed))
    Object.assign(record, { label: text.failedEarlier, isWarning: false });
  const lastAct = sent.at(-1)?.act;
  const firstSequence = layout.shape === 'wide' && isCaptionAbout(frame, 'sequences') && optionOf('sequence', lastAct);
  const lastBatch = firstSequence ? records.slice(-Number(optionOf('count', lastAct) ?? 1)) : [];
  for (const [index, record] of lastBatch.entries())
    record.label += ` ${text.sequence({ number: Number(firstSequence) + index })}`;
  return records.length === 0 ? [] : [{ kind: 'producer', node: client.node, name: client.node, lines: [], records }];
}

/** A consumer's text: its next offsets, and its broker and committed offsets if the caption is about them. */
function consumerOf(consumer: ConsumerView, { frame, partitionNames }: ClientsContext): Client {
  const { node, partitions } = consumer;
  const records = lists.readRecords(consumer, partitionNames);
  const source = partitions[0]?.readsFrom;
  const savedOffsets = isCaptionAbout(frame, 'saved-offsets') ? partitions.flatMap(({ saved }) => saved ?? []) : [];
  const lines = [
    records.length === 0 && node !== text.consumer ? text.consumer : '',
    source && isCaptionAbout(frame, 'racks') ? text.readsFrom({ broker: source }) : '',
    frame.isFreePlay ? '' : text.readsNext({ positions: partitions.flatMap(({ position }) => position ?? []) }),
    ...savedOffsets.map((offset) => boardWords.savedOffset({ offset })),
    records.length > 0 ? text.hasRead : '',
  ];
  return { kind: 'consumer', node, sourceBroker: `b${source}`, name: node, lines: lines.filter(Boolean), records };
}

/** A single controller is drawn only while it matters. Those of a quorum are drawn by the extended stage. */
function controllersOf({ frame, layout }: ClientsContext): Client[] {
  const { quorum, controllers, messages } = frame.board;
  // Refusals on their way to a producer pass the controller's box, and would seem to come from it.
  const altersIsr = messages.some(({ kind }) => kind.startsWith('alter-partition')) && !messages.some(isProduceRefusal);
  const isWanted = frame.idleMessages || isCaptionAbout(frame, 'controller') || altersIsr;
  return (quorum === undefined ? controllers : []).flatMap(({ node, state }) => {
    const lines = state === 'running' ? [] : [boardWords.state[state]];
    const isShown = (isWanted && layout.shape !== 'narrow') || state !== 'running' || frame.focus.includes(node);
    return isShown ? { kind: 'controller', node, name: text.controller, lines } : [];
  });
}
