// Like Lit's `repeat`, but a new item takes over the node of one that has gone. After a seek all messages and waiting
// requests are new, and changing a node costs far less than making and styling one.

import { Directive, directive } from 'lit/directive.js';
import { repeat } from 'lit/directives/repeat.js';

interface Keyed {
  key: string;
}

export const recycled = directive(
  class extends Directive {
    /** The id of each item's DOM node, by the item's key. */
    #nodeIds = new Map<string, number>();
    #nextId = 0;

    render(items: readonly Keyed[], template: (item: Keyed) => unknown) {
      const oldIds = this.#nodeIds;
      const keys = new Set(items.map(({ key }) => key));
      const freeIds = [...oldIds].filter(([key]) => !keys.has(key)).map(([, id]) => id);
      this.#nodeIds = new Map();
      for (const key of keys) this.#nodeIds.set(key, oldIds.get(key) ?? freeIds.shift() ?? this.#nextId++);
      return repeat(items, ({ key }) => this.#nodeIds.get(key), template);
    }
  },
) as <Item extends Keyed>(items: readonly Item[], template: (item: Item) => unknown) => unknown;
