// @ts-check
// The library's whole state at four moments of one run. A field can keep its type and still lose its data, which only
// this test would notice.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { Cluster, initSync } from '../../engine/library.js';

test('the states of a failover are as recorded', async () => {
  initSync({ module: readFileSync('web/engine/library_bg.wasm') });
  const cluster = new Cluster();
  /** @type {string[]} */
  const lines = [];
  /** @param {string} moment */
  function record(moment) {
    lines.push(`# ${moment}`);
    for (const [field, value] of Object.entries(cluster.state({ records: 3 })))
      for (const item of [value].flat()) lines.push(`${field} ${JSON.stringify(item)}`);
  }

  cluster.produce('orders', 'A', { key: 'a' });
  cluster.advance(1_000);
  cluster.act('slow b1-b2 by=200ms where=wire');
  cluster.produce('orders', 'B', { acks: 0 });
  cluster.advance(100);
  record('while a record is replicated');
  cluster.advance(2_000);
  cluster.act('isolate b1');
  cluster.produce('orders', 'C', { acks: 1 });
  cluster.produce('orders', 'D');
  cluster.advance(1_000);
  record('with an isolated leader');
  cluster.crash(1);
  cluster.advance(15_000);
  record('after a failover');
  cluster.crash(3);
  cluster.advance(15_000);
  cluster.produce('orders', 'E');
  cluster.advance(130_000);
  record('below the minimum ISR');
  cluster.free();
  await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot('../golden/library_states.txt');
});
