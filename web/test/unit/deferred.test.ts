// Every story plays on the engine's core and the deferred parts that the page waits for.

import { beforeEach, expect, test } from 'vitest';
import { type Part, partsFor, withDeferred } from '../../src/engine/deferred';
import type { Engine } from '../../src/engine/engine';
import { rehearsal } from '../../src/engine/warm_up';
import { FREE_PLAY } from '../../src/model/free_play';
// @ts-expect-error: a script without types.
import { compiledPart, startEngine, startSplitEngine } from '../fixtures/engine_in_node.mjs';
import { seen } from '../fixtures/seen';

const whole: Engine = startEngine();
const called = new Set<Part>();
const split: Engine & { __wbg_reset_state(): void } = await startSplitEngine(
  (glue: WebAssembly.Imports, core: () => WebAssembly.Exports) =>
    withDeferred(glue, core, (part) => {
      called.add(part);
      return compiledPart(part);
    }),
);

// A fresh instance has no part linked yet.
beforeEach(() => {
  split.__wbg_reset_state();
  called.clear();
});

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

test.each([['free play', FREE_PLAY] as const, ...stories])('%s plays on the parts as on the whole', (_, text) => {
  expect(play(split, text)).toBe(play(whole, text));
  expect(partsFor(text)).toEqual(expect.arrayContaining([...called]));
});

test('free play does not wait, and a quorum is deferred', () => {
  expect(partsFor(FREE_PLAY)).toEqual([]);
  play(split, 'cluster brokers=1 controllers=3');
  expect([...called]).toEqual(['extras']);
});

test('the warm-up needs no deferred part, and leaves no trace in a later run', () => {
  Array.from(rehearsal(split));
  expect([...called]).toEqual([]);
  expect(play(split, FREE_PLAY)).toBe(play(whole, FREE_PLAY));
});
