// The tapes: the picture of a busy cluster. Brokers are rows and partitions are columns, as in the lettered logs. But
// each column's high watermark is a line that stands still, and its records are marks that glide through it. The top
// row shows what the producer has been told.

import { bottom, middle, type Rect, right } from '../geometry';
import { arrowPaths } from '../parts/arrow_paths';
import { tableShape } from '../parts/broker_rows';
import { formOf, type PlacedCard, placeCards } from '../parts/card_places';
import { cardLayer } from '../parts/cards';
import type { Composer } from '../parts/composer';
import { NO_LOGS, type StageScene } from '../parts/composer';
import { growthButtons } from '../parts/growth';
import type { StageSize } from '../parts/layout';
import { stagePlan } from '../parts/make_plan';
import { withoutMembers } from '../parts/members';
import type { Card, PlacedStage, StagePlan } from '../parts/plan';
import { CORNER_RADIUS, routeVia } from '../route';
import { layer, lineLayer, type Path, type Shape } from '../shape';
import { arrowTargets } from './arrows';
import { brokerRows, producerRow, rackShapes, splitShapes } from './brokers';
import { tapeCards } from './cards';
import { columnShape } from './column';
import { cornerShapes } from './corner';
import { headingShapes } from './heading';
import { type TapeLayout, tapeHeights, tapeLayout } from './layout';
import { placeTapes } from './placed';
import { footShapes, guideShape, lineShapes, waterShapes } from './static_parts';

const silence = () => [];

/** From the producer to its row, and from the brokers to each card that reads. */
function clientPaths({ layout, cards }: PlacedStage & { layout: TapeLayout }): Path[] {
  const { format, told, body, sender, em } = layout;
  if (format !== 'wide') return [];
  const arrow = (from: number, to: number, y: number, toY = y) =>
    arrowPaths(
      routeVia({ x: from + 4, y }, (from + to) / 2 - 3, { x: to - 3, y: toY }, CORNER_RADIUS * em),
      'wire',
      em,
    );
  const readers = cards.filter(({ kind, isDown }) => (kind === 'consumer' || kind === 'group') && !isDown);
  return [
    ...(sender ? arrow(right(sender.rect), told.x, sender.rect.y + told.height / 2, middle(told).y) : []),
    ...readers.flatMap(({ rect }) => arrow(right(body) + 2, rect.x, Math.min(rect.y + 1.7 * em, bottom(body) - em))),
  ];
}

function placeAllCards(plan: StagePlan, layout: TapeLayout) {
  const { sender, controller, cardsLeftOut, format } = layout;
  const fixed = (place: { card: Card; rect: Rect } | null): PlacedCard[] =>
    place ? [{ ...place.card, rect: place.rect, members: [], omittedMembers: [], membersTop: null }] : [];
  const cardAreas = layout.cardAreas
    .filter(({ cards }) => cards.length > 0)
    .map((area) =>
      format === 'wide' ? area : { ...area, cards: area.cards.map((card) => withoutMembers(plan.frame.words, card)) },
    );
  // The cards beside the brokers end level with the producer's, and not with the rows.
  const body = { ...layout.body, height: layout.height - layout.body.y };
  const { cards, omittedCards } = placeCards(plan, { ...layout, cardAreas, body, rows: [body] }, silence);
  return {
    cards: [...fixed(sender), ...fixed(controller), ...cards],
    omittedCards: [...omittedCards, ...cardsLeftOut],
  };
}

function tapeScene(size: StageSize, plan: StagePlan): StageScene {
  const { frame, brokers } = plan;
  const { words } = frame;
  const layout = tapeLayout(size, plan);
  const { told, rows, em } = layout;
  const tapes = placeTapes(plan, layout);
  const stage = { plan, layout, ...placeAllCards(plan, layout), ...NO_LOGS, messageNotesOf: silence };
  const corners = layout.format === 'narrow' || (rows[0]?.height ?? 0) < 4 * em ? 'cell' : 'card';
  const rowCards = brokers.map(({ id, state }, index): Shape => {
    return { part: 'card', key: id, rect: rows[index] as Rect, look: state === 'down' ? 'downCard' : 'card', corners };
  });
  const { headings, hasWholeNames } = headingShapes(frame, tapes, layout);
  const hasOneTopic = tapes.every(({ partition }) => partition.topic === tapes[0]?.partition.topic);
  const water = tapes.flatMap((placed) => [...waterShapes(placed, layout), ...lineShapes(placed, layout)]);
  const feet = tapes.flatMap((placed) => footShapes(frame, placed, layout));
  const targets = tapes.flatMap((placed) => arrowTargets(plan, placed, layout));
  const shapes = [
    layer(layout, [
      ...rackShapes(plan, layout),
      ...tapes.map((placed) => guideShape(placed, layout)),
      { part: 'card', key: 'told', rect: told, look: 'card', corners: 'cell' },
      ...rowCards,
      ...splitShapes(plan, layout),
    ]),
    layer(layout, water),
    cardLayer(stage),
    tableShape(words, layout, headings, [producerRow(plan, tapes, layout), ...brokerRows(plan, tapes, layout)]),
    layer(layout, [...cornerShapes(plan, layout, hasOneTopic && !hasWholeNames), ...growthButtons(plan, layout)]),
    layer(layout, feet, { 'aria-hidden': 'true' }),
    layer(layout, targets),
    lineLayer(layout, clientPaths(stage)),
  ];
  const moving: StageScene['moving'] = (now) => tapes.map((placed) => columnShape(now, placed, layout));
  return { ...stage, shapes, sprites: [], moving, form: formOf(stage) };
}

export const composer: Composer = {
  plan(frame, extensions) {
    const plan = stagePlan(frame, extensions);
    return { ...plan, cards: tapeCards(plan) };
  },
  heights: tapeHeights,
  scene: tapeScene,
};

export const extensions = [];
