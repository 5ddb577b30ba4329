// Builds the scene: everything on the stage as shapes, from back to front. The page and the exported pictures draw the
// same scene.

import { MAX_STAGE_BROKERS } from '../../model/subjects/picture';
import type { Frame } from '../frame';
import { type Rect, right } from '../geometry';
import { IMPORTANCE, importanceOfProcess } from '../importance';
import { messageTime } from '../message';
import { layer, lineLayer, type Shape } from '../shape';
import { arrowsOf, fetchPaths, slotShapes } from './arrows';
import { formOf, placeCards } from './card_places';
import { cardLayer, clientPaths } from './cards';
import { clientCards } from './clients';
import { describedReplica } from './described';
import { footShapes, markedConsumers } from './foot';
import { gridOf } from './grid';
import { elapsedLabel, headingControls, headingShapes } from './heading';
import { drawsLags } from './lags';
import { withMoves, withoutLosses } from './lesson';
import { memberPaths } from './members';
import { movingShapes, type Sprite, spritesOf, trailPaths } from './messages';
import type { Card, Extension, Grid, Panel, StageLayout, StagePlan } from './plan';
import { rowCards, rowShapes, type StageWithArrows, tableShape } from './rows';
import { brokersInUse, brokersOnStage, partitionsOnStage, partitionViews } from './selection';
import { speechOf } from './speech';
import { rulerShapes, waterShapes } from './water';

export interface StageScene extends StageWithArrows {
  /** All that stands still between two positions of the run. */
  shapes: Shape[];
  sprites: Sprite[];
  /** What else moves between two positions. */
  moving?(frame: Frame): Shape[];
  /** The place of the send button with its choice of acks, which only the page draws. */
  form: { rect: Rect; partition: string } | null;
}

/** The parts of a scene that only lettered logs have. */
export const NO_LOGS = { grids: [], panels: [], arrows: [], freeStretches: [] };

/** All that moves, at the time of a frame that has the scene's board. */
export function shapesInMotion(
  { plan, sprites, moving }: StageScene,
  { time, animates, playback } = plan.frame,
): Shape[] {
  const frame = { ...plan.frame, time, animates, playback };
  return [...(moving?.(frame) ?? []), ...movingShapes(sprites, { ...frame, time: messageTime(frame) })];
}

/**
 * The plans for a fixed box that is too short for the `whole` one. The first hides the brokers that hold none of its
 * partitions and are not in trouble. The second keeps one partition, and the brokers that the caption names.
 */
export function shorterPlans(frame: Frame, whole: StagePlan): StagePlan[] {
  const plans = [whole];
  for (const least of [IMPORTANCE.trouble, IMPORTANCE.named]) {
    const partitions = least === IMPORTANCE.named ? whole.partitions.slice(0, 1) : whole.partitions;
    const count = brokersInUse(frame, whole.brokers, partitions, least).length;
    if (count < (plans.at(-1)?.brokers.length ?? 0)) plans.push(stagePlan(frame, whole.extensions, least));
  }
  return plans.slice(1);
}

/** A card is as important as the most important of its processes. That with the send button is always kept. */
function importanceOfCard(frame: Frame, { kind, nodes, notes, members = [], isLit, sendsTo }: Card): number {
  const hasError = notes.some(({ isError }) => isError);
  return Math.max(
    sendsTo === undefined ? IMPORTANCE.rest : IMPORTANCE.picked,
    // The metrics are those that a caption names.
    isLit || kind === 'metrics' ? IMPORTANCE.named : IMPORTANCE.rest,
    ...nodes.map((node) => importanceOfProcess(frame, node, hasError)),
    ...members.map(({ importance }) => importance),
  );
}

/** In a cluster with more brokers than rows, the stage shows a single partition. For `least`, see `shorterPlans`. */
export function stagePlan(given: Frame, extensions: readonly Extension[] = [], least = IMPORTANCE.rest): StagePlan {
  const frame = given.hidesForecasts ? { ...given, board: withoutLosses(given.board) } : given;
  const { board, timeline, canAct, isFreePlay, hasTakenOver } = frame;
  const names = partitionsOnStage(frame);
  const isSingle = board.brokers.length > MAX_STAGE_BROKERS || least === IMPORTANCE.named;
  const partitions = partitionViews(frame, isSingle ? names.slice(0, 1) : names);
  const offered = brokersOnStage(frame, partitions);
  const brokers = brokersInUse(frame, offered, partitions, least);
  const isReadersTurn =
    isFreePlay || hasTakenOver || timeline.captions.length === 0 || timeline.acts.some(({ byHand }) => byHand);
  const hasButtons = canAct && isReadersTurn;
  const plain: StagePlan = {
    frame,
    partitions,
    brokers,
    omittedBrokers: offered.filter((broker) => !brokers.includes(broker)),
    hasButtons,
    cards: clientCards(frame, partitions, hasButtons),
    markLines: markedConsumers(frame).length + Number(drawsLags(frame)),
    noteLines: 0,
    diskLines: 0,
    dividers: brokers.map(() => 0),
    extensions,
    labelFiles: Object.assign({}, ...extensions.map(({ labelFiles }) => labelFiles)),
  };
  const plan = frame.moves === undefined ? plain : withMoves(plain, frame.moves);
  const extended = extensions.reduce((plan, extension) => extension.plan?.(plan) ?? plan, plan);
  return { ...extended, cards: extended.cards.map((card) => ({ ...card, importance: importanceOfCard(frame, card) })) };
}

function freeStretchesOf(grids: readonly Grid[], { body, headerWidth, isInline, corridor }: StageLayout) {
  let x = body.x;
  const stretches = grids.flatMap(({ trunkX, partition: { committed }, xOf }) => {
    // Inline, the high watermark is one line through all rows, and arrows may rise through any column of the log.
    const lineX = trunkX ?? (isInline && committed !== undefined ? xOf(committed) : null);
    if (lineX === null) return [];
    const stretch = { x, width: isInline ? headerWidth : lineX - corridor / 2 - x };
    x = lineX + corridor / 2;
    return stretch;
  });
  return [...stretches, { x, width: right(body) - x }].filter(({ width }) => width > corridor);
}

export function stageScene(plan: StagePlan, layout: StageLayout): StageScene {
  const grids = layout.columns.map((column) => gridOf(column, plan, layout));
  const panels = plan.brokers.flatMap((broker, index) =>
    grids.flatMap((grid): Panel[] => {
      const { partition } = grid;
      const replica = partition.replicas.find((candidate) => candidate.broker === broker.id);
      if (replica === undefined) return [];
      const described = describedReplica(plan.frame, partition.name, broker.id);
      return [{ plan, layout, broker, partition, replica, described, grid, row: layout.rows[index] as Rect }];
    }),
  );
  const speech = speechOf(plan);
  const cards = placeCards(plan, layout, speech);
  const freeStretches = freeStretchesOf(grids, layout);
  const stage = { plan, layout, ...cards, grids, panels, arrows: arrowsOf(panels), freeStretches, speechOf: speech };
  const sprites = spritesOf(stage);
  const added = plan.extensions.flatMap((extension) => extension.draw?.(stage) ?? []);
  const hasIsrOnCard = layout.format === 'wide' && stage.cards.some(({ isrOf }) => isrOf);
  const behind = added.flatMap(({ behind = [] }) => behind);
  const above = added.flatMap(({ above }) => above);
  const water = grids.flatMap((grid) => waterShapes(grid, stage));
  const rulers = grids.flatMap((grid) => rulerShapes(grid, plan, layout));
  const paths = [
    ...clientPaths(stage),
    ...memberPaths(stage),
    ...trailPaths(stage, sprites),
    ...stage.arrows.flatMap(fetchPaths),
  ];
  const shapes = [
    layer(layout, [...behind, ...rowCards(stage, false), ...water, ...rowCards(stage, true)]),
    layer(layout, rulers, { 'aria-hidden': 'true' }),
    cardLayer(stage),
    tableShape(plan.frame.words, layout, headingShapes(plan, layout, hasIsrOnCard), rowShapes(stage)),
    layer(layout, [
      ...headingControls(plan, layout),
      ...elapsedLabel(plan, layout),
      ...footShapes(grids, plan, layout),
    ]),
    layer(layout, above),
    lineLayer(layout, paths),
    layer(layout, slotShapes(plan.frame.words, stage.arrows, panels)),
  ];
  return { ...stage, shapes, sprites, form: formOf(stage) };
}
