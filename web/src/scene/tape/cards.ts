// The cards beside the tapes. They list no records, which pass too quickly to be read. The first producer's card has
// the tally, whose entries are also the legend of the marks. Constants are in em.

import type { BrokerView, Tally } from '../../engine/view';
import { acksInUse } from '../../model/subjects/draft';
import { boardLabels } from '../../text/labels/board';
import { overviewLabels } from '../../text/labels/overview';
import { stageLabels } from '../../text/labels/stage';
import { LINE_HEIGHT } from '../../tokens/looks';
import type { Frame } from '../frame';
import { bottom, clamp, middle, type Rect, right, sum } from '../geometry';
import { troubleNotes } from '../overview/summary';
import type { Shape } from '../shape';
import { formRect, innerRect, type PlacedCard } from '../stage/card_places';
import { titleShapes } from '../stage/cards';
import { readNotes } from '../stage/clients';
import { describedBroker, describedClient, shownNotes } from '../stage/described';
import { flow, type Note, notesOf, PRIORITY, whyNote } from '../stage/notes';
import type { Card, StagePlan } from '../stage/plan';
import { countNotes, STATES, TALLY_LOOKS } from '../stage/tally';
import { fitsIn, shorten } from '../typesetting';
import { LEGEND, type TapeLayout } from './layout';
import { markPath } from './marks';
import { numerals } from './tags';

const SWATCH = { width: 0.55, height: 1.15, gap: 0.6, tightGap: 0.35 };
const DIGITS = { beside: 1.5, below: 1.15 };
const GAP = 0.4;

/** The errors that hold records up, or with which a producer's newest sends have failed. */
function errorNotes({ board }: Frame, { nodes }: Card, isFirst: boolean): Note[] {
  const isStalled = (name: string) => board.partitions.some((it) => it.name === name && it.stalledSince !== undefined);
  const tapes = isFirst ? (board.tapes?.partitions ?? []) : [];
  const refusals = tapes.flatMap(({ partition, refusal }) => (isStalled(partition) && refusal) || []);
  const told = board.producers.flatMap(({ node, told = [] }) => (nodes.includes(node) ? told : []));
  const errors = new Set([...refusals, ...told.flatMap(({ error }) => error ?? [])]);
  return notesOf([...errors], {
    part: 'result',
    look: 'loss',
    priority: PRIORITY.pinned,
    isError: true,
    startsLine: true,
  });
}

/** The link to *Why*: for a stall while there is one, and otherwise for the records that were lost. */
function whyNotes({ words, board, hidesForecasts }: Frame): Note[] {
  const { whyStalled, whyLost } = overviewLabels(words);
  if (board.stalledCount) return [whyNote(whyStalled, { kind: 'problem', about: 'stall' })];
  return board.tally?.states.lost && !hidesForecasts ? [whyNote(whyLost, { kind: 'problem', about: 'losses' })] : [];
}

function producerNotes({ frame, hasButtons }: StagePlan, card: Card, isFirst: boolean): Note[] {
  const [node = ''] = card.nodes;
  const acks = acksInUse(frame.board);
  // The card of free play stands for one producer for each value of acks.
  const ofMerged = notesOf([!hasButtons && acks && boardLabels(frame.words).acks({ acks })], { look: 'strong' });
  const own = card.entity === null ? ofMerged : shownNotes(frame, describedClient(frame, node)?.notes);
  const why = isFirst && frame.canAct ? whyNotes(frame) : [];
  const { tally } = frame.board;
  const counts = isFirst && tally ? countNotes(frame.words, tally, ['failed', 'twice']) : [];
  const outcomes = counts.map((note) => ({ ...note, priority: PRIORITY.outcome }));
  return [...own, ...errorNotes(frame, card, isFirst), ...outcomes, ...why];
}

function consumerNotes({ frame, partitions }: StagePlan, { nodes: [node = ''] }: Card): Note[] {
  const labels = overviewLabels(frame.words);
  const described = describedClient(frame, node);
  const positions = frame.board.consumers.find((consumer) => consumer.node === node)?.partitions ?? [];
  const lags = positions.map(({ partition, position }) => {
    const line = frame.board.tapes?.partitions.find((tape) => tape.partition === partition)?.line ?? 0;
    return Math.max(0, line - (position ?? line));
  });
  return [
    ...shownNotes(frame, described?.notes, { partitions }),
    ...notesOf([labels.hasRead({ count: described?.recordCount ?? 0 })], { startsLine: true, isHeading: true }),
    ...notesOf([labels.lag({ count: sum(lags) })], { startsLine: true, priority: PRIORITY.important }),
    ...readNotes(frame, node, partitions),
  ];
}

const isWell = ({ state }: BrokerView) => state === 'running';

/** The rows have no room for a broker's session and connections, so the controller tells of them. */
function controllerNotes({ frame, brokers }: StagePlan, card: Card): Note[] {
  const { words, board } = frame;
  const ofBrokers = brokers.flatMap((broker) => {
    const status = shownNotes(frame, describedBroker(frame, broker.id)?.status);
    const name = boardLabels(words).broker(broker);
    return status.map((note) => ({ ...note, wordings: note.wordings.map((wording) => `${name}: ${wording}`) }));
  });
  const troubles = troubleNotes(words, board);
  const own = card.isDown ? card.notes.slice(0, 1) : [];
  const notes = [...own, ...ofBrokers, ...troubles].map((note) => ({ ...note, startsLine: true }));
  return notes.length > 0 ? notes : notesOf([board.brokers.every(isWell) && overviewLabels(words).allInSync]);
}

/** The stage's usual cards, with the notes that they have beside tapes. */
export function tapeCards(plan: StagePlan): Card[] {
  const sender = plan.cards.find(({ kind }) => kind === 'producer');
  return plan.cards.map((full) => {
    const { tally: _, isrOf: __, ...card } = full;
    if (card.kind === 'producer') return { ...card, notes: producerNotes(plan, card, full === sender) };
    if (card.kind === 'consumer') return { ...card, notes: consumerNotes(plan, card) };
    // The controllers of a quorum share a card, which is no entity.
    return card.kind === 'controller' && card.entity ? { ...card, notes: controllerNotes(plan, card) } : card;
  });
}

function legendEntry(
  { words }: Frame,
  { states }: Tally,
  name: (typeof STATES)[number],
  rect: Rect,
  layout: TapeLayout,
): Shape {
  const { em, small, measure, format } = layout;
  const isRow = format === 'wide';
  const size = { width: Math.round(SWATCH.width * em), height: Math.round((isRow ? SWATCH.height : 1.6) * em) };
  const paths = [{ d: markPath(`${name}Mark`, { x: 0, y: 0, ...size }), look: `${name}Mark` } as const];
  const x = rect.x + size.width + (isRow ? SWATCH.gap : SWATCH.tightGap) * em;
  const text = shorten(stageLabels(words).tally[name], fitsIn(right(rect) - x, layout));
  const line = LINE_HEIGHT * small;
  const label = {
    x,
    y: isRow ? middle(rect).y - line / 2 : bottom(rect) - line,
    width: measure(text, small),
    height: line,
  };
  const room = right(rect) - (isRow ? right(label) + GAP * em : x);
  const count = numerals(states[name]).find(fitsIn(room, layout, true)) ?? '…';
  const largest = Math.min((isRow ? DIGITS.beside : DIGITS.below) * em, rect.height / LINE_HEIGHT);
  const fontSize = clamp((small * room) / measure(count, small, true), small, largest);
  const width = measure(count, fontSize, true);
  const digits = isRow
    ? { ...rect, x: right(rect) - width, width }
    : { x, y: rect.y, width, height: rect.height - line };
  const look = states[name] === 0 ? 'quiet' : TALLY_LOOKS[name];
  const children: Shape[] = [
    { part: 'swatch', rect: { x: rect.x, y: Math.round(middle(rect).y - size.height / 2), ...size }, paths },
    { part: 'count', rect: digits, look, text: count, fontSize, attributes: { 'data-count': name } },
    { part: 'note', rect: label, look: 'plain', text, fontSize: small },
  ];
  return { part: 'legend-entry', rect, children, attributes: { 'data-state': name } };
}

function legendShape(frame: Frame, tally: Tally, rect: Rect, layout: TapeLayout): Shape {
  const isColumn = layout.format === 'wide';
  const size = isColumn ? { height: rect.height / STATES.length } : { width: rect.width / STATES.length };
  const children = STATES.map((name, index) => {
    const place = { ...rect, ...size, x: rect.x + index * (size.width ?? 0), y: rect.y + index * (size.height ?? 0) };
    return legendEntry(frame, tally, name, place, layout);
  });
  return { part: 'tally', rect, children };
}

/** `reservedWidth` stays free at the end of the title's line. */
export function senderShape(card: PlacedCard, { frame }: StagePlan, layout: TapeLayout, reservedWidth: number): Shape {
  const { words, board, isFreePlay } = frame;
  const { em, small, format } = layout;
  const { rect, nodes } = card;
  const isWide = format === 'wide';
  const inner = innerRect(rect, layout);
  const form = card.sendsTo === undefined ? null : formRect(card, layout);
  const title = titleShapes(card, frame, layout);
  const line = LINE_HEIGHT * small;

  const end = form && !isWide ? form.y - GAP * em : bottom(inner);
  // Without a line for the title, the card's buttons stand beside the tally.
  const hasTitle = isWide || end - inner.y >= LEGEND.below * em + line;
  const titleLine = { ...title.free, width: title.free.width - reservedWidth };
  const top = form && isWide ? bottom(form) + GAP * em : bottom(title.free);
  const rows = clamp(end - top - 2 * line, LEGEND.rows * LEGEND.minRow * em, LEGEND.rows * LEGEND.row * em);
  const height = isWide ? rows : LEGEND.below * em;
  const legendAt = { x: inner.x, y: end - height, width: hasTitle ? inner.width : right(titleLine) - inner.x, height };
  const legend = board.tally ? [legendShape(frame, board.tally, legendAt, layout)] : [];

  const area = { ...inner, y: top, height: legendAt.y - top };
  const set = (box: Rect) => flow(hasTitle ? card.notes : [], box, layout, { countsIn: words });
  let body = set(area.height >= line ? area : titleLine);
  // An error's name matters more than the title.
  const hidesTitle = !hasTitle || (area.height < line && body.omitted.some(({ isHeading }) => !isHeading));
  if (hidesTitle) body = set({ ...titleLine, x: inner.x, width: right(titleLine) - inner.x });
  const texts = title.shapes.slice(Number(hidesTitle));
  // The slowed network widens the window that the amber shows. That is said where the amber is explained.
  const showsAmber = isFreePlay && acksInUse(board) !== 'all' && acksInUse(board) !== undefined;
  const rest = { ...area, y: area.y + body.height, height: area.height - body.height - GAP * em };
  const scale = flow(showsAmber ? [{ part: 'scale', wordings: overviewLabels(words).scale }] : [], rest, layout);
  for (const { rect } of scale.shapes) rect.y += rest.height - scale.height;

  const background: Shape = { part: 'card', rect, look: card.isDown ? 'downCard' : 'card', corners: 'card' };
  const children = [background, ...texts, ...body.shapes, ...scale.shapes, ...legend];
  const attributes = {
    role: 'group',
    'aria-label': card.title,
    'data-kind': card.kind,
    'data-client': nodes.join(' '),
  };
  return { part: 'client', key: 'sender', rect, children, attributes };
}
