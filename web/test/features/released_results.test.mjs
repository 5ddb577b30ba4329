// @ts-check
// Each field of a result still holds the data that it held in any release. It may hold more.

import assert from 'node:assert/strict';
import { test } from 'vitest';
import { parseResults, RESULTS_FILE, releasedLines, resultLinesNotIn } from '../engine/released_lists.mjs';
import { currentResults, dataOf } from '../engine/results.mjs';

const current = currentResults();
const released = parseResults(releasedLines(RESULTS_FILE));

/**
 * The fields whose values a correction has changed. They must still be there. In this story, the controller reads the
 * heartbeats that arrived during its pause, so it elects a leader 9 s later.
 * @type {Record<string, RegExp>}
 */
const CORRECTED = {
  writes_do_not_pass_through_the_controller:
    /(position|time|At|[sS]ince|lagEnds|messages\.key|counts\.(committed|undecided)|fate|holds|readable|parts\.id)$/,
};

for (const [sample, all] of released) {
  const isCorrected = (/** @type {string} */ path) => CORRECTED[sample]?.test(path) && current.get(sample)?.has(path);
  const fields = new Map([...all].filter(([path]) => !isCorrected(path)));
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
