// The engine's core runs every story that the page opens without waiting for the deferred part.

import { expect, test } from 'vitest';
import { mayUseDeferred } from '../../src/engine/deferred';
import type { Engine } from '../../src/engine/engine';
import { FREE_PLAY } from '../../src/model/free_play';
// @ts-expect-error: a script without types.
import { startEngine, startSplitEngine } from '../fixtures/engine_in_node.mjs';
import { seen } from '../fixtures/seen';

const whole: Engine = startEngine();
const called = new Set<string>();
const split: Engine = await startSplitEngine(called);

/** What the page asks when it opens a story. */
function play(engine: Engine, text: string) {
  const lists = [engine.commands(), engine.rules(), engine.eventRules(), engine.momentKinds()];
  const session = engine.open(text);
  const { position } = session.timeline(0).end;
  const board = session.board(position, seen);
  const shown = [board, session.happened(position, 200), session.ledger(20), session.scheduled()];
  const outcome = session.outcomeDigest();
  session.free();
  return JSON.stringify([lists, shown, outcome]);
}

const stories = whole.stories().map(({ name }) => [name, whole.storyText(name)] as const);

test.each([['free play', FREE_PLAY] as const, ...stories])('%s plays on the two halves as on the whole', (_, text) => {
  called.clear();
  expect(play(split, text)).toBe(play(whole, text));
  if (!mayUseDeferred(text)) expect([...called]).toEqual([]);
});

test('free play does not wait, and a quorum is deferred', () => {
  expect(mayUseDeferred(FREE_PLAY)).toBe(false);
  called.clear();
  play(split, 'cluster brokers=1 controllers=3');
  expect(called.size).toBeGreaterThan(0);
});
