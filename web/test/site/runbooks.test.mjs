// @ts-check
// The runbooks as built. The build plays their stories, and fails if an `expect` line does not hold.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'vitest';
import { runbookFiles } from '../../../extras/site/runbooks/files.mjs';

/** The markup of each cause. @param {string} path */
const causesAt = (path) =>
  readFileSync(`dist/${path}/index.html`, 'utf8').match(/<section class="cause">.*?<\/section>/gs) ?? [];

test('a runbook has an alert and several causes, each with a check, steps, a way back, and a run or a source', () => {
  for (const { name } of runbookFiles) {
    assert.match(readFileSync(`dist/runbooks/${name}/index.html`, 'utf8'), /id="alert".*class="copyable mbean"/s, name);
    const causes = causesAt(`runbooks/${name}`);
    assert.ok(causes.length >= 2, name);
    for (const cause of causes) {
      assert.match(cause, /(Example output|class="copyable sh").*>What to do<.*data-step.*To undo/s, name);
      assert.match(cause, />What to do<.*say ended .*\nexpect |not model this cause/s, name);
    }
  }
});

test('a translation has the same commands and output', () => {
  const code = (/** @type {string} */ path) =>
    causesAt(path)
      .join('')
      .match(/<pre.*?<\/pre>/gs);
  for (const language of ['es', 'zh']) {
    for (const { name } of runbookFiles)
      assert.deepEqual(code(`${language}/runbooks/${name}`), code(`runbooks/${name}`));
  }
});

test('the output is that of the run with its deciding field marked, and a newer flag names its version', () => {
  // Source: TopicCommand.PartitionDescription.printDescription.
  assert.match(`${causesAt('runbooks/offline-partition')[0]}`, /Leader: none\t<mark>Replicas: 3<\/mark>\tIsr: \t/);
  for (const path of ['runbooks/reassignment-stuck', 'errors/NETWORK_EXCEPTION'])
    assert.match(readFileSync(`dist/${path}/index.html`, 'utf8'), /--include-fenced-brokers.*\n.*Requires Kafka 4\.0/);
});
