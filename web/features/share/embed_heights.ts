// Estimates how tall an embed of the playground will be, so that it can reserve that room while it loads.

import { atWidth, type Frame } from '../../src/scene/frame';
import { embeddedStageHeight } from './picture/stage';

export type PlaygroundControls = 'play' | 'minimal' | 'all';

/**
 * In px, for each range of width in `element/reserved_room.ts`: a usual width of the stage, and the height of the
 * caption and the time bar. The stage's height is computed, because it depends on the cluster.
 */
const RANGES = [
  { width: 338, controlsHeight: 318 },
  { width: 574, controlsHeight: 278 },
  { width: 673, controlsHeight: 235 },
  { width: 1050, controlsHeight: 200 },
];
const HEADER_PX = 46;
/** A story's own captions usually need this much less than the room that is kept for the narration. */
const STORY_SAVES_PX = 40;

export function embedHeights(frame: Frame, controls: PlaygroundControls): number[] {
  const shown = { ...frame, canAct: controls !== 'minimal', hasTakenOver: controls === 'play' };
  const header = controls === 'all' ? HEADER_PX : 0;
  const saved = controls === 'play' || frame.isFreePlay ? 0 : STORY_SAVES_PX;
  return RANGES.map(
    ({ width, controlsHeight }) => header + controlsHeight - saved + embeddedStageHeight(atWidth(shown, width), width),
  );
}
