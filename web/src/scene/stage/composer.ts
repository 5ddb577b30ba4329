// A composer makes a picture from a frame. The usual picture is that of logs; the overview has a composer of its own.

import { heightsFor, type StageSize, stageLayout } from './layout';
import type { StagePlan } from './plan';
import { type StageScene, shorterPlans, stagePlan, stageScene } from './scene';

export interface Composer {
  plan: typeof stagePlan;
  shorterPlans?: typeof shorterPlans;
  heights: typeof heightsFor;
  scene(size: StageSize, plan: StagePlan): StageScene;
}

export const logsComposer: Composer = {
  plan: stagePlan,
  shorterPlans,
  heights: heightsFor,
  scene: (size, plan) => stageScene(plan, stageLayout(size, plan)),
};

/** The scene of the first plan that fits a stage of this size, or else of the last. */
export function fittingScene({ heights, scene }: Composer, plans: readonly StagePlan[], size: StageSize): StageScene {
  const fitting = plans.slice(0, -1).find((plan) => heights(size, plan).minimum <= size.height);
  return scene(size, fitting ?? (plans.at(-1) as StagePlan));
}
