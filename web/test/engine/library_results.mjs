// @ts-check
// The library's states at four moments of one run, for results.mjs.

import { readFileSync } from 'node:fs';
import { Cluster, initSync } from '../../engine/library.js';

/** Turns each list into an object, so that an item's place counts too. @param {unknown} value @returns {unknown} */
const withPlaces = (value) =>
  value instanceof Object
    ? Object.fromEntries(Object.entries(value).map(([key, item]) => [key, withPlaces(item)]))
    : value;

/** The name and the result of each sample. @returns {Generator<[string, unknown]>} */
export function* libraryResults() {
  initSync({ module: readFileSync('web/engine/library_bg.wasm') });
  const cluster = new Cluster();
  const state = () => withPlaces(cluster.state({ records: 3 }));
  cluster.produce('orders', 'A', { key: 'a' });
  cluster.advance(1_000);
  cluster.act('slow b1-b2 by=200ms where=wire');
  cluster.produce('orders', 'B', { acks: 0 });
  cluster.advance(100);
  yield ['library while a record is copied', state()];
  cluster.advance(2_000);
  cluster.act('isolate b1');
  cluster.produce('orders', 'C', { acks: 1 });
  cluster.produce('orders', 'D');
  cluster.advance(1_000);
  yield ['library with an isolated leader', state()];
  cluster.crash(1);
  cluster.advance(15_000);
  yield ['library after a failover', state()];
  cluster.crash(3);
  cluster.advance(15_000);
  cluster.produce('orders', 'E');
  cluster.advance(130_000);
  yield ['library below the minimum ISR', state()];
  cluster.free();
}
