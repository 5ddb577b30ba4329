// @ts-check
// Each field of a result still holds the data that it held in any release. It may hold more.

import assert from 'node:assert/strict';
import { test } from 'vitest';
import { parseResults, RESULTS_FILE, releasedLines, resultLinesNotIn } from '../engine/released_lists.mjs';
import { currentResults, dataOf } from '../engine/results.mjs';

const current = currentResults();
const released = parseResults(releasedLines(RESULTS_FILE));

/** Kafka's default `broker.session.timeout.ms`, in µs like all times here. */
const SESSION_TIMEOUT = 9_000_000;
/** @param {...number} times */
const aSessionLater = (...times) => Object.fromEntries(times.map((time) => [time, time + SESSION_TIMEOUT]));

/**
 * The released values that a correction has replaced, by sample and field, and what the field must hold instead.
 * @type {Record<string, Record<string, Record<string, string | number | boolean>>>}
 */
const CORRECTED = {
  // The resumed controller reads the heartbeats that arrived during its pause, and they renew every session.
  writes_do_not_pass_through_the_controller: {
    // So the dead leader is fenced, and its successor elected, one session later.
    '.boards.time': aSessionLater(17_046_806),
    '.boards.problems.since': aSessionLater(17_046_426),
    '.boards.partitions.replicas.caughtUpAt': aSessionLater(17_046_806),
    '.boards.partitions.replicas.behindSince': aSessionLater(17_046_806),
    '.boards.partitions.replicas.lagEnds': aSessionLater(47_046_806),
    '.boards.messages.sentAt': aSessionLater(17_046_759),
    '.boards.messages.deliverAt': aSessionLater(17_047_120),
    // The two running brokers are no longer fenced, so the run ends with a leader that has committed both records.
    '.ledger.ledger.counts.committed': { 0: 2 },
    '.ledger.ledger.counts.undecided': { 2: 0 },
    '.ledger.ledger.rows.fate': { undecided: 'committed' },
    '.ledger.ledger.rows.places.holds': { false: true },
    '.ledger.ledger.rows.readable': { false: true },
    '.ledger.summary.args.parts.id': { 'ledger-count-undecided': 'ledger-count-committed' },
    // These count the engine's own steps and requests. No rule of Kafka's gives them, so they are as 0.8.0 has them.
    '.boards.position': { 324: 302, 344: 561 },
    '.ledger.ledger.position': { 359: 566 },
    '.boards.messages.key': { 'b3>b2:fetch:4294967342': 'b3>b2:fetch:4294967373' },
  },
};

for (const [sample, fields] of released) {
  test(`the result of ${sample} has kept its data`, () => {
    assert.notEqual(fields.size, 0);
    const expected = new Map(fields);
    for (const [path, replacements] of Object.entries(CORRECTED[sample] ?? {})) {
      const values = new Set(fields.get(path));
      for (const [old, corrected] of Object.entries(replacements)) {
        assert.ok(values.delete(old), `${path} never had ${old}`);
        assert.ok(!current.get(sample)?.get(path)?.has(old), `${path} still has ${old}`);
        values.add(String(corrected));
      }
      expected.set(path, values);
    }
    assert.deepEqual(resultLinesNotIn(current, new Map([[sample, expected]])), []);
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
