// Builds the scene: everything on the stage as shapes, from back to front. The page and the exported pictures draw the
// same scene.

import { type Rect, right } from '../geometry';
import { tableShape } from '../parts/broker_rows';
import { placeCards } from '../parts/card_places';
import { cardLayer } from '../parts/cards';
import { clientPaths } from '../parts/client_arrows';
import type { Composer, StageScene } from '../parts/composer';
import { countedDownOn } from '../parts/controller';
import { describedReplica } from '../parts/described';
import { headingControls } from '../parts/heading_controls';
import { LOG_ROWS, logsLayout } from '../parts/log_rows';
import { shorterPlans, stagePlan } from '../parts/make_plan';
import { memberPaths } from '../parts/members';
import { prospectOf } from '../parts/outlook';
import type { Grid, Panel, StageLayout, StagePlan } from '../parts/plan';
import { frameAt } from '../parts/sign_scope';
import { messageNotesOf } from '../parts/speech';
import { frameHeights } from '../parts/stage_frame';
import { layer, lineLayer, type Shape } from '../shape';
import { arrowsOf, fetchPaths, slotShapes } from './arrows';
import { type NoteFilter, rowsWithCallout } from './callout';
import { footShapes } from './foot';
import { gridOf, truncatedRecords } from './grid';
import { elapsedLabel, headingShapes } from './heading';
import { spritesOf, trailPaths } from './messages';
import { stoppedRecord, stoppedShapes } from './rejection';
import { isolationShapes, rowCards, rowShapes } from './rows';
import { standsStill, stillGrid } from './still_grid';
import { rulerShapes, waterShapes } from './water';

function freeStretchesOf(grids: readonly Grid[], { body, isInline, corridor }: StageLayout) {
  let x = body.x;
  const stretches = grids.flatMap(({ trunkX, trunkWidth, partition: { committed }, xOf }) => {
    // Inline, the high watermark is one line through all rows.
    const lineX = isInline && committed !== undefined ? xOf(committed) : null;
    const crossedX = trunkX ?? lineX;
    if (crossedX === null) return [];
    const stretch = { x, width: (lineX ?? crossedX - trunkWidth / 2) - x };
    x = crossedX + trunkWidth / 2;
    return stretch;
  });
  return [...stretches, { x, width: right(body) - x }].filter(({ width }) => width > corridor);
}

export function stageScene(plan: StagePlan, layout: StageLayout): StageScene {
  const grids = layout.columns.map((column) =>
    (standsStill(plan.frame, column.partition) ? stillGrid : gridOf)(column, plan, layout),
  );
  const panels = plan.brokers.flatMap((broker, index) =>
    grids.flatMap((grid): Panel[] => {
      const { partition } = grid;
      const replica = partition.replicas.find((candidate) => candidate.broker === broker.id);
      if (replica === undefined) return [];
      const described = describedReplica(plan.frame, partition.name, broker.id);
      const truncated = truncatedRecords(plan.frame, partition, replica);
      const frame = frameAt(plan.frame, partition, broker.id);
      const prospect = prospectOf(frame, partition.name, broker.id);
      const row = layout.rows[index] as Rect;
      const own = frame === plan.frame ? plan : { ...plan, frame };
      return [{ plan: own, layout, broker, partition, replica, described, prospect, truncated, grid, row }];
    }),
  );
  const speech = messageNotesOf(plan);
  const freeStretches = freeStretchesOf(grids, layout);
  const stopped = stoppedRecord(panels);
  const stage = {
    ...placeCards(plan, layout, speech),
    grids,
    panels,
    arrows: arrowsOf(panels),
    freeStretches,
    stopped,
  };
  const sprites = spritesOf(stage);
  const added = plan.extensions.flatMap((extension) => extension.draw?.(stage) ?? []);
  const cardShapes = cardLayer(stage);
  const behind = added.flatMap(({ behind = [] }) => behind);
  const above = added.flatMap(({ above }) => above);
  const rulers = grids.flatMap((grid) => rulerShapes(grid, plan, layout));
  const paths = [
    ...clientPaths(stage),
    ...memberPaths(stage),
    ...trailPaths(stage, sprites),
    ...stage.arrows.flatMap(fetchPaths),
  ];
  const around = (rows: Shape[]) => {
    const water = grids.flatMap((grid) => waterShapes(grid, stage, rows));
    return [
      layer(layout, [
        ...behind,
        ...rowCards(stage, false),
        ...water,
        ...rowCards(stage, true),
        ...isolationShapes(stage),
      ]),
      layer(layout, rulers, { 'aria-hidden': 'true' }),
      cardShapes,
      tableShape(plan.frame.words, layout, headingShapes(plan, layout), rows),
      layer(layout, [
        ...headingControls(plan, layout),
        ...elapsedLabel(plan, layout),
        ...footShapes(grids, plan, layout),
      ]),
      layer(layout, above),
      lineLayer(layout, paths),
      layer(layout, [...slotShapes(stage, sprites), ...(stopped ? stoppedShapes(stopped, stage) : [])]),
    ];
  };
  const rowsWith = (filter?: NoteFilter) => rowShapes(stage, speech, countedDownOn(cardShapes), filter);
  const { rows, callout } = rowsWithCallout(stage, rowsWith, around, sprites);
  const shapes = [...around(rows), layer(layout, callout)];
  return { ...stage, shapes, sprites };
}

export const logsComposer: Composer = {
  plan: stagePlan,
  shorterPlans,
  heights: (size, plan) => frameHeights(size, plan, LOG_ROWS),
  scene: (size, plan) => stageScene(plan, logsLayout(size, plan)),
};
