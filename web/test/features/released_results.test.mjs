// @ts-check
// Each field of a result still holds the data that it held in any release. It may hold more.

import assert from 'node:assert/strict';
import { test } from 'vitest';
import { parseResults, RESULTS_FILE, releasedLines, resultLinesNotIn } from '../engine/released_lists.mjs';
import { currentResults, dataOf } from '../engine/results.mjs';

const current = currentResults();
const released = parseResults(releasedLines(RESULTS_FILE));

for (const [sample, fields] of released) {
  test(`the result of ${sample} has kept its data`, () => {
    assert.notEqual(fields.size, 0);
    assert.deepEqual(resultLinesNotIn(current, new Map([[sample, fields]])), []);
  });
}

test('data that moves to another field is noticed, and new wording is not', () => {
  // The second release has added a value.
  const lines = ['board', '.gauges.kind\tdisk', '.reason\t(text) orders-0 2', 'board', '.gauges.kind\tnetwork'];
  const missing = (/** @type {unknown} */ result) =>
    resultLinesNotIn(new Map([['board', dataOf(result)]]), parseResults(lines));
  const gauges = [{ kind: 'network' }, { kind: 'disk' }];
  assert.deepEqual(missing({ gauges, reason: 'Broker 2 is down, so orders-0 is offline.' }), []);
  const moved = {
    gauges: [gauges[0]],
    disks: [gauges[1]],
    reason: 'orders-0 is offline.',
    remarks: ['Broker 2 is down.'],
  };
  assert.deepEqual(missing(moved), ['board', '.gauges.kind\tdisk', '.reason\t2']);
  assert.deepEqual(missing({ ...moved, gauges: [gauges[1]] }), ['board', '.gauges.kind\tnetwork', '.reason\t2']);
});
