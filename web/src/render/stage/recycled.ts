// Like Lit's `repeat`, but a new item takes over the node of one that has gone. After a seek all messages and parked requests are
// new, and changing a node costs far less than making and styling one.

import { Directive, directive } from 'lit/directive.js';
import { repeat } from 'lit/directives/repeat.js';

interface Keyed {
  key: string;
}

export const recycled = directive(
  class extends Directive {
    /** The id of each item's DOM node, by the item's key. */
    #nodes = new Map<string, number>();
    #nextId = 0;

    render(items: readonly Keyed[], template: (item: Keyed) => unknown) {
      const previousNodes = this.#nodes;
      const keys = new Set(items.map(({ key }) => key));
      const goneKeys = [...previousNodes.keys()].filter((key) => !keys.has(key));
      this.#nodes = new Map();
      for (const key of keys)
        this.#nodes.set(key, previousNodes.get(key) ?? previousNodes.get(goneKeys.shift() ?? key) ?? this.#nextId++);
      return repeat(items, ({ key }) => this.#nodes.get(key), template);
    }
  },
) as <Item extends Keyed>(items: readonly Item[], template: (item: Item) => unknown) => unknown;
