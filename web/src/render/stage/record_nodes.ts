// The nodes of a log's records. A record keeps its node while it stays in sight, so that it can glide and hold the focus. After a
// jump to other offsets the nodes are reused where they stand, which spares making and styling new ones at every seek.

import { Directive, directive } from 'lit/directive.js';
import { repeat } from 'lit/directives/repeat.js';
import type { PanelScene } from '../../scene/stage/replica';

type Records = PanelScene['records'];

export const recordNodes = directive(
  class extends Directive {
    #drawn: Records = [];
    /** The key of a node is its record's offset less this. */
    #shift = 0;

    render(records: Records, template: (record: Records[number]) => unknown) {
      const [before, now] = [this.#drawn[0], records[0]];
      const moved = before === undefined || now === undefined ? 0 : now.offset - before.offset;
      if (moved >= this.#drawn.length || -moved >= records.length) this.#shift += moved;
      this.#drawn = records;
      return repeat(records, ({ offset }) => offset - this.#shift, template);
    }
  },
);
