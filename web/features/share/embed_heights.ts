// Estimates how tall an embed of the playground will be, so that it can reserve that room while it loads.

import { atWidth, type Frame } from '../../src/scene/frame';
import { embeddedStageHeight } from './picture/stage';

export type PlaygroundControls = 'play' | 'minimal' | 'all';

/**
 * In px, for each range of width in `element/reserved_room.ts`: a usual width of the stage, and the height of the
 * caption and the time bar. A narrow embed `saves` some of that where its caption has five lines. The stage's height is
 * computed, because it depends on the cluster.
 */
const RANGES = [
  { width: 338, controlsHeight: 318, saves: 64 },
  { width: 574, controlsHeight: 278, saves: 24 },
  { width: 673, controlsHeight: 235, saves: 0 },
  { width: 1050, controlsHeight: 200, saves: 0 },
];
const HEADER_PX = 46;
/** A story's own captions usually need this much less than the room that is kept for the narration. */
const STORY_SAVES_PX = 40;

export function embedHeights(frame: Frame, controls: PlaygroundControls): number[] {
  const isPlayable = controls === 'play';
  const acksAtTakeOver = isPlayable && !frame.lesson ? frame.acks : null;
  const shown = { ...frame, canAct: controls !== 'minimal', hasTakenOver: isPlayable, acksAtTakeOver };
  const header = controls === 'all' ? HEADER_PX : 0;
  return RANGES.map(({ width, controlsHeight, saves }) => {
    const saved = isPlayable || frame.isFreePlay ? saves : STORY_SAVES_PX;
    return header + controlsHeight - saved + embeddedStageHeight(atWidth(shown, width), width);
  });
}
