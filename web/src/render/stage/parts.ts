// Helpers shared by the stage's templates.

import { Directive, directive, type ElementPart } from 'lit/directive.js';
import { nothing } from 'lit/html.js';
import type { Send } from '../../model/intent';
import type { Frame } from '../../scene/frame';
import type { Point, Rect } from '../../scene/geometry';
import { round } from '../../scene/route';
import type { StageContents, StageSize } from '../../scene/stage/layout';
import type { StageScene } from '../../scene/stage/scene';
import type { FocusTargets } from '../focus_targets';
import { type Interaction, setInteraction } from '../interaction';

export interface RenderContext {
  frame: Frame;
  targets: FocusTargets;
  send: Send;
}

/** A variant of the stage: how it builds its scene, and what it draws besides brokers and clients. */
export interface StageVariant {
  contents(frame: Frame): StageContents;
  scene(frame: Frame, available: StageSize): StageScene;
  extras?(scene: StageScene, context: RenderContext): unknown;
}

/** The style that puts an element at a rectangle of the stage; `origin` is the corner of its parent. */
export function box({ x, y, width, height }: Rect, origin: Point = { x: 0, y: 0 }): string {
  return `left:${round(x - origin.x)}px;top:${round(y - origin.y)}px;width:${round(width)}px;height:${round(height)}px`;
}

type Arguments = [interaction: Interaction, targets?: FocusTargets, key?: string];

/** A Lit directive that sets an element's interaction. With a key, it also makes the element a target of the arrow keys. */
export const interactive = directive(
  class extends Directive {
    #key: string | undefined;

    render(..._: Arguments) {
      return nothing;
    }

    override update({ element }: ElementPart, [interaction, targets, key]: Arguments) {
      setInteraction(element, interaction);
      // A reused node must not stay registered under its old key.
      if (this.#key !== undefined && this.#key !== key && targets?.byKey.get(this.#key) === element)
        targets.byKey.delete(this.#key);
      this.#key = key;
      if (key !== undefined) targets?.byKey.set(key, element as HTMLElement);
      return nothing;
    }
  },
);
