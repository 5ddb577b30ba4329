// A Lit directive that reuses the DOM nodes of a log's records. A record keeps its node while it is visible, so it can
// animate and keep the focus. After a jump to other offsets the existing nodes are reused in place, which costs less
// than new nodes.

import { Directive, directive } from 'lit/directive.js';
import { repeat } from 'lit/directives/repeat.js';
import type { PanelScene } from '../../scene/stage/replica';

/**
 * The visible records of one replica's log, in the order of their offsets. A panel is the stage's box for one replica.
 */
type Records = PanelScene['records'];

export const recordNodes = directive(
  class extends Directive {
    #drawnRecords: Records = [];
    /** A node's key is its record's offset minus this. */
    #keyShift = 0;

    render(records: Records, template: (record: Records[number]) => unknown) {
      const oldFirst = this.#drawnRecords[0];
      const newFirst = records[0];
      const offsetChange = oldFirst === undefined || newFirst === undefined ? 0 : newFirst.offset - oldFirst.offset;
      const areAllRecordsNew = offsetChange >= this.#drawnRecords.length || -offsetChange >= records.length;
      // Shifting the keys lets the new records take over the old nodes.
      if (areAllRecordsNew) this.#keyShift += offsetChange;
      this.#drawnRecords = records;
      return repeat(records, ({ offset }) => offset - this.#keyShift, template);
    }
  },
);
