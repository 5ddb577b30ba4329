// Helpers shared by the stage's templates. A frame is the board with the time and the user's options; a scene is its
// layout.

import type { Send } from '../../model/store/intent';
import type { Frame } from '../../scene/frame';
import type { Point, Rect } from '../../scene/geometry';
import { roundPx } from '../../scene/route';
import type { StageContents, StageLayout } from '../../scene/stage/layout';
import type { StageScene } from '../../scene/stage/scene';

export interface RenderContext {
  frame: Frame;
  send: Send;
}

/**
 * Builds the stage for one frame: `contents` is what needs space, `scene` lays it out, and `drawLayers` draws the
 * optional layers.
 */
export interface StageBuilder {
  contents: StageContents;
  scene(layout: StageLayout): StageScene;
  drawLayers?(scene: StageScene, context: RenderContext): unknown;
}

/** The style that puts an element at a rectangle of the stage; `origin` is the corner of its parent. */
export function rectStyle({ x, y, width, height }: Rect, origin: Point = { x: 0, y: 0 }): string {
  return (
    `left:${roundPx(x - origin.x)}px;top:${roundPx(y - origin.y)}px;width:${roundPx(width)}px;` +
    `height:${roundPx(height)}px`
  );
}
