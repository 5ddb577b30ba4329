// What the templates of the stage are made with.

import { Directive, directive, type ElementPart } from 'lit/directive.js';
import { nothing } from 'lit/html.js';
import type { Send } from '../../model/intent';
import type { Frame } from '../../scene/frame';
import type { Point, Rect } from '../../scene/geometry';
import { round } from '../../scene/route';
import type { Stops } from '../stops';
import { type Meaning, mean } from '../things';

export interface Drawing {
  frame: Frame;
  stops: Stops;
  send: Send;
}

/** The style that puts an element at a rectangle of the stage; `origin` is the corner of its parent. */
export function box({ x, y, width, height }: Rect, origin: Point = { x: 0, y: 0 }): string {
  return `left:${round(x - origin.x)}px;top:${round(y - origin.y)}px;width:${round(width)}px;height:${round(height)}px`;
}

type Arguments = [meaning: Meaning, stops?: Stops, key?: string];

/** Gives an element its meaning for the pointer, and with a key makes it a stop of the arrow keys. */
export const means = directive(
  class extends Directive {
    #key: string | undefined;

    render(..._: Arguments) {
      return nothing;
    }

    override update({ element }: ElementPart, [meaning, stops, key]: Arguments) {
      mean(element, meaning);
      // A recycled node no longer stands for its old key.
      if (this.#key !== undefined && this.#key !== key && stops?.byKey.get(this.#key) === element)
        stops.byKey.delete(this.#key);
      this.#key = key;
      if (key !== undefined) stops?.byKey.set(key, element as HTMLElement);
      return nothing;
    }
  },
);
