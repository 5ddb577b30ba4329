// A composer makes a picture from a frame. The usual picture is that of logs; the overview has a composer of its own.

import { heightsFor, type StageSize, stageLayout } from './layout';
import type { StagePlan } from './plan';
import { type StageScene, stagePlan, stageScene } from './scene';

export interface Composer {
  plan: typeof stagePlan;
  heights: typeof heightsFor;
  scene(size: StageSize, plan: StagePlan): StageScene;
}

export const logsComposer: Composer = {
  plan: stagePlan,
  heights: heightsFor,
  scene: (size, plan) => stageScene(plan, stageLayout(size, plan)),
};
