// Long actions on the real engine: they run in slices, give the same run as at once, and change nothing if they are stopped.
// A slice is a short piece of computing between which the page can respond. `state.opening` is null unless slices are running.

import { expect, test, vi } from 'vitest';
import type { Store } from '../../src/model/store';
import { openTerminal } from '../fixtures/terminal';

const STORY = 'cluster brokers=3\ntopic t partitions=3 replication-factor=3\nbegin';
const LONG = 'run 300s';

const finished = (store: Store) => vi.waitUntil(() => store.state.opening === null, { timeout: 60_000, interval: 5 });
const snapshot = (store: Store) => [store.storyText, store.state.shown?.position, store.digest];

test('a long line acts where it was given, even if the user looks elsewhere meanwhile', async () => {
  const [{ store }, { store: atOnce }] = [openTerminal(`${STORY}\nrun 2s`), openTerminal(`${STORY}\nrun 2s`)];
  atOnce.act(LONG);
  store.send({ want: 'act', line: LONG });
  expect(store.state.opening).not.toBeNull();
  store.send({ want: 'at', at: '1s' });
  await finished(store);
  expect(snapshot(store)).toEqual(snapshot(atOnce));
});

test.each(['stop-opening', 'undo'] as const)('%s ends a long line and leaves the run as it was', (want) => {
  const { store } = openTerminal(STORY);
  store.act('crash b3');
  const before = snapshot(store);
  store.send({ want: 'act', line: LONG });
  store.send({ want });
  expect([store.state.opening, ...snapshot(store)]).toEqual([null, ...before]);
});

test('another action takes the place of a long line', () => {
  const { store } = openTerminal(STORY);
  store.send({ want: 'act', line: LONG });
  store.act('crash b3');
  expect([store.state.opening, store.storyText]).toEqual([null, `${STORY}\ncrash b3\n`]);
});

test('the console runs what is pasted or typed after a long line when that has ended', async () => {
  const { store, enter } = openTerminal(STORY);
  enter(`${LONG}\ncrash b1`);
  enter('crash b2');
  expect(store.storyText).toBe(`${STORY}\n`);
  await finished(store);
  expect(store.storyText).toMatch(/run 300s.*crash b1.*crash b2/s);
});

test('the console reports a long line that fails or is interrupted', async () => {
  const { store, terminal, enter } = openTerminal(STORY);
  enter('run until b1 state=down max=300s');
  expect(store.state.opening).not.toBeNull();
  await finished(store);
  enter(`${LONG}\ncrash b1`);
  terminal.stop();
  expect(terminal.entries.map(({ failed, output }) => [failed, output[0]?.text])).toEqual([
    [true, expect.stringContaining('running')],
    [true, expect.stringContaining('Stopped')],
  ]);
  expect(store.storyText).toBe(`${STORY}\n`);
});

test('a branch that was left long ago is replayed in slices, also after a stop', async () => {
  const { store } = openTerminal(STORY);
  store.act(`crash b1\n${LONG}`);
  const [branch, before] = [store.state.branch ?? 0, snapshot(store)];
  for (const seconds of [1, 2, 3, 4, 5]) {
    store.open({ text: `${STORY}\nrun ${seconds}s`, title: `Story ${seconds}` });
    store.act('crash b2');
  }
  const elsewhere = snapshot(store);
  store.send({ want: 'return-to', branch });
  store.send({ want: 'stop-opening' });
  expect(snapshot(store)).toEqual(elsewhere);
  store.send({ want: 'return-to', branch });
  await finished(store);
  expect(snapshot(store)).toEqual(before);
});

test('a short branch catches up with the time on screen in slices', async () => {
  const { store } = openTerminal(`${STORY}\ncrash b1\nrun 1s`);
  const branch = store.state.branch ?? 0;
  store.send({ want: 'start' });
  store.act(`crash b2\n${LONG}\n${LONG}`);
  store.send({ want: 'return-to', branch });
  expect(store.state.opening).not.toBeNull();
  await finished(store);
  expect([store.state.branch, store.state.shown?.time]).toEqual([branch, 600_000_000]);
});
