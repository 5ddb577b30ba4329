// A sprite is the picture of a message in flight: a shape, and the route that the shape travels along. A scene makes
// its sprites once, with `spriteOf`. In each animation frame, `movingShapes` places them by the time alone.
//
// A message that carries records is drawn as a chip, which is a small box with the record's name. A follower's fetch is
// a rounded chip with its offset. Any other message is a glyph, which is a disc that may have a sign on it.

import type { MessagePartView, MessageView } from '../../../types/view';
import { stageLabels } from '../../text/labels/stage';
import { type Frame, selectable, TOOLTIP_FIELDS } from '../frame';
import { bottom, clamp, middle, overlaps, type Point, rectAround, right } from '../geometry';
import { describeMessage, type Flight, glyphOf, positionAt } from '../message';
import { chip, type Shape } from '../shape';
import { type Glyph, glyphPaths, glyphRadius } from '../symbols';
import { fitsIn, printable, shorten } from '../typesetting';
import type { Card, PlacedStage } from './plan';
import { CHIP_HEIGHT } from './sizes';
import { speechOfMessage } from './speech';

/**
 * In em. A route begins at least `card` from the top and the bottom of its card. It ends `row` nearer to a broker's row
 * than the middle of the gutter, which is the gap between the cards and the rows.
 */
export const INSET = { card: 1.3, row: 0.4 };

/** In em from a card's top. A card has no edge, so a route begins beside its send button or its first lines. */
const LOWEST = { send: 4.1, text: 3.4 };

export interface Sprite extends Flight {
  /** The shape's rectangle gives only its size, because its position depends on the time. */
  shape: Shape;
  /** Null if the message carries records, and so is drawn as a chip. */
  glyph: Glyph | null;
  /** The stage's font size in px, which scales the glyph. */
  em: number;
  /** The stage's right edge. A wide chip in the outermost lane would reach beyond it. */
  edge: number;
  /** Whether the route is drawn as a dashed line. A message in a follower's lane needs none. */
  hasTrail: boolean;
}

/** The text on a chip with records: their count, or the name of a single one. A long name keeps its final digits. */
function recordsText({ records, names = [] }: MessagePartView, { layout }: PlacedStage): string {
  if (records > 1) return [`×${records}`].find(fitsIn(layout.corridor - 1, layout, true)) ?? '…';
  const fits = fitsIn(layout.corridor - 5, layout, true);
  const name = printable(names[0] ?? '');
  const finalDigits = name.match(/\d{1,2}$/)?.[0] ?? '';
  if (name === '') return '•';
  return fits(name) || finalDigits === '' ? shorten(name, fits) : finalDigits;
}

/** A follower's fetch shows the offset that it asks for, from which the leader learns how much the follower has. */
function requestText({ kind }: MessageView, part: MessagePartView | null, { plan, layout }: PlacedStage): string {
  if (kind !== 'fetch' || part?.fetchOffset == null) return '';
  const text = stageLabels(plan.frame.words).asksFor({ offset: part.fetchOffset });
  return fitsIn(layout.corridor - 3, layout)(text) ? text : '';
}

/** The sprite of a message. `part` is what the message says about one partition, or null if it is about none. */
export function spriteOf(
  stage: PlacedStage,
  view: MessageView,
  part: MessagePartView | null,
  flight: Pick<Flight, 'route' | 'restingProgress'>,
  hasTrail: boolean,
): Sprite {
  const { plan, layout } = stage;
  const { frame } = plan;
  const { em, small, measure, corridor } = layout;
  const description = describeMessage(frame.words, view, part);
  const fields = view.fields.slice(0, TOOLTIP_FIELDS).map(({ name, value }) => `${name} ${value}`);
  const isRefusal = part?.error !== null && (speechOfMessage(frame, view)?.isRefusal ?? false);
  const hasRecords = !isRefusal && part !== null && part.records > 0 && /^produce$|fetch-answer/.test(view.kind);
  const glyph = hasRecords ? null : glyphOf(view, part, isRefusal);
  const text = hasRecords ? recordsText(part, stage) : requestText(view, part, stage);
  const attributes = {
    'aria-label': `${description} ${text}`.trim(),
    'data-glyph': glyph ?? 'records',
    'data-name': hasRecords && part.records === 1 && text === part.names?.[0] && text,
  };
  const selection = selectable(
    frame,
    { kind: 'message', key: view.key },
    attributes,
    [description, ...fields].join('\n'),
  );
  const side = glyph === null || text ? CHIP_HEIGHT * em : 2 * glyphRadius(glyph, em);
  const width = text ? Math.min(corridor - 1, Math.max(side, measure(text, small, true) + 8)) : side;
  const rect = { x: 0, y: 0, width, height: side };
  const look = view.kind === 'consumer-fetch-answer' ? 'committed' : 'uncommitted';
  const recordsChip = { ...chip('mover', rect, look, text, small), epoch: part?.leaderEpoch ?? null };
  // A shape without a text gets its glyph in `movingShapes`, because a glyph turns with the route.
  const withoutRecords: Shape = text
    ? { ...chip('mover', rect, 'request', text, small), corners: 'round' }
    : { part: 'mover', rect };
  const shape = { ...(hasRecords ? recordsChip : withoutRecords), ...selection };
  return { ...flight, view, boardTime: frame.board.time, shape, glyph, em, edge: layout.width, hasTrail };
}

/** The broker that a client uses, unless it uses several or none. */
export const soleBrokerOf = ({ brokers = [] }: Pick<Card, 'brokers'>): number | undefined =>
  brokers.length === 1 ? brokers[0] : undefined;

/**
 * The point where the messages of a client or a controller (`node`) begin and end, or null if they are not drawn. The
 * point is near the node's card, in a corridor: a strip that has no text. plan.ts has a diagram of the corridors.
 */
export function anchorOf({ cards, layout, plan, grids }: PlacedStage, node: string): Point | null {
  const { format, body, foot, corridor, em, rows } = layout;
  const card = cards.find(({ nodes }) => nodes.includes(node));
  if (card === undefined) return null;
  const { rect } = card;
  const member = card.members.find((candidate) => candidate.node === node);
  // A phone has no corridor above its cards, so their messages begin below the rows, in line with the lanes.
  if (layout.hasCorridorBelow === false) return { x: grids[0]?.trunkX ?? right(foot), y: middle(foot).y };
  // The cards below the brokers share the corridor above them. No corridor leads to the cards above the brokers.
  if (format !== 'wide') return rect.y < body.y ? null : { x: middle(rect).x, y: bottom(foot) + corridor / 2 };
  // Beside the brokers, the point is level with a group's member, or as nearly as it can be with the client's broker.
  const row = rows[plan.brokers.findIndex(({ id }) => id === soleBrokerOf(card))] ?? rect;
  const lowest = Math.min(rect.y + (card.sendsTo ? LOWEST.send : LOWEST.text) * em, bottom(rect) - INSET.card * em);
  const y = member ? middle(member.rect).y : clamp(middle(row).y, rect.y + INSET.card * em, lowest);
  return { x: rect.x < body.x ? right(rect) + corridor / 2 : rect.x - corridor / 2, y };
}

/** The sprites' shapes at the frame's time. Where two would overlap, the later one in `sprites` is left out. */
export function movingShapes(sprites: readonly Sprite[], { time, reducedMotion }: Frame): Shape[] {
  const shapes: Shape[] = [];
  for (const sprite of sprites) {
    const { shape, glyph, em, edge } = sprite;
    const { width, height } = shape.rect;
    const position = positionAt(sprite, time, reducedMotion);
    const rect = rectAround({ x: Math.min(position.x, edge - width / 2), y: position.y }, width, height);
    if (shapes.some((other) => overlaps(other.rect, rect))) continue;
    const paths =
      glyph && !shape.text && glyphPaths(glyph, { x: width / 2, y: height / 2 }, Math.round(position.angle), em);
    shapes.push({ ...shape, rect, ...(paths && { paths }) });
  }
  return shapes;
}
