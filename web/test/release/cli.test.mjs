// @ts-check
// The released command line, unpacked and run outside the checkout. `npm run release` runs this.

import assert from 'node:assert/strict';
import { test } from 'vitest';
import { shell, story, version } from './downloads.mjs';

test('the command line unpacks and runs', () => {
  shell(`tar -xzf highwater-${version}-*.tar.gz --strip-components=1`);
  assert.match(shell('cat LICENSE'), /Apache License/);
  assert.match(shell('cat NOTICE'), /Copyright \d+ The Apache Software Foundation/);
  assert.match(shell('cat LICENSES.txt'), /^kafka-protocol \d/m);
  assert.equal(shell('./highwater --version'), `highwater ${version}\n`);
  assert.match(shell('./highwater run the_life_of_a_batch'), /of model time/);
  shell('./highwater check -', story);
  assert.throws(() => shell('./highwater check -', story.replace('leader=2', 'leader=3')), { status: 1 });
  assert.match(shell('./highwater plan', 'Topic: t Partition: 0 Leader: 1 Replicas: 1,2 Isr: 1,2'), /restart/);
  assert.match(shell('./highwater completions zsh'), /^#compdef highwater/);
  assert.match(shell('./highwater lab --help'), /Usage: highwater lab/);
});
