// Same inputs, same run: every story ends in the same state natively and in the shipped module.
// The native program is the one that `cargo test` or `cargo build` leaves in target/debug.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { beforeAll, test } from 'vitest';
import { startEngine } from '../engine/shipped.mjs';

const native = new Map();
let engine;

beforeAll(() => {
  const printed = execFileSync('target/debug/highwater', ['digests'], { encoding: 'utf8' });
  for (const line of printed.trim().split('\n')) {
    const [name, state] = line.split(' ');
    native.set(name, state);
  }
  engine = startEngine();
});

function playToEnd(story) {
  const session = engine.open(engine.storyText(story));
  const { begin, end } = session.timeline(0);
  return { session, begin, end };
}

test('every story ends in the same state natively and in WebAssembly', () => {
  const names = engine.stories().map(({ name }) => name);
  assert.deepEqual(names.toSorted(), [...native.keys()].toSorted());
  for (const name of names) {
    const run = playToEnd(name);
    assert.equal(run.session.digestAt(run.end.position), native.get(name), name);
    run.session.free();
  }
});

test('going back and forth changes no state', () => {
  const { session, begin, end: last } = playToEnd('the_life_of_a_batch');
  const digestAt = (position) => session.digestAt(position);
  const first = digestAt(begin.position);
  for (let position = begin.position; position <= last.position; position += 7) digestAt(position);
  assert.equal(digestAt(last.position), native.get('the_life_of_a_batch'));
  assert.equal(digestAt(begin.position), first);
  session.free();
});
