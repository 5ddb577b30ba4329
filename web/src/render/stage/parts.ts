// Helpers shared by the stage's templates.

import type { Send } from '../../model/intent';
import type { Frame } from '../../scene/frame';
import type { Point, Rect } from '../../scene/geometry';
import { roundPx } from '../../scene/route';
import type { StageContents, StageLayout } from '../../scene/stage/layout';
import type { StageScene } from '../../scene/stage/scene';

export interface RenderContext {
  frame: Frame;
  send: Send;
}

/** The stage for one frame: what it needs space for, how it builds its scene, and what it draws besides brokers and clients. */
export interface StageVariant {
  contents: StageContents;
  scene(layout: StageLayout): StageScene;
  extras?(scene: StageScene, context: RenderContext): unknown;
}

/** The style that puts an element at a rectangle of the stage; `origin` is the corner of its parent. */
export function rectStyle({ x, y, width, height }: Rect, origin: Point = { x: 0, y: 0 }): string {
  return `left:${roundPx(x - origin.x)}px;top:${roundPx(y - origin.y)}px;width:${roundPx(width)}px;height:${roundPx(height)}px`;
}
