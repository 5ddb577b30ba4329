// While the timeline is dragged, or plays at a steady pace, the caption is not read for every position.

import { expect, it, vi } from 'vitest';
import { type Engine, hostWithoutRestart } from '../../src/engine/engine';
import type { Run } from '../../src/model/run/run';
import type { ShownRun } from '../../src/model/store/state';
import { Store } from '../../src/model/store/store';
import { englishWords } from '../../src/text/words';
import { runFrame } from '../fixtures/animation_frames';
// @ts-expect-error: a script without types.
import { startEngine } from '../fixtures/engine_in_node.mjs';

const engine: Engine = startEngine();
await englishWords.loadMessages();

/** A story without captions, and so narrated, in which nobody has switched on *Keep sending*. */
function openBusyStory() {
  const sends = 'produce t k{n} count=300 rate=100 from=p\nrun 2s\ncrash b3\nrun 1s';
  return openStory(`cluster brokers=3\ntopic t partitions=3 replication-factor=3\nproducer p\nbegin\n${sends}`);
}

function openStory(text: string) {
  const store = new Store(englishWords, hostWithoutRestart(engine), () => {});
  store.open({ text });
  const session = store.read((run: Run) => run.session) ?? expect.fail('no session');
  const onScreen = () => store.state.shownRun as ShownRun;
  const expectExactCaption = () => expect(onScreen().narration).toEqual(session.narration(onScreen().position));
  return { store, onScreen, expectExactCaption, reads: vi.spyOn(session, 'narration') };
}

it('a drag keeps the caption between groups of moments, and reads it on release', () => {
  const { store, onScreen, expectExactCaption, reads } = openBusyStory();
  const positions = new Set<number>();
  const { durationMs } = onScreen().schedule;
  for (let step = 1; step < 200; step++) {
    store.send({ kind: 'scrub', wallMs: (step / 200) * durationMs, isDragged: true });
    positions.add(onScreen().position);
  }
  expect(reads.mock.calls.length).toBeLessThan(positions.size);
  store.send({ kind: 'pause' });
  expectExactCaption();
  store.close();
});

it('at a steady pace the caption is read twice a second and after each act, and is exact once paused', () => {
  const { store, onScreen, expectExactCaption, reads } = openBusyStory();
  store.send({ kind: 'pace', pace: { kind: 'steady', rate: 1 } });
  store.send({ kind: 'play', direction: 'forwards' });
  reads.mockClear();
  while (onScreen().time < 2_200_000) runFrame(16);
  expect(reads.mock.calls.length).toBeLessThanOrEqual(8);
  expect(onScreen().caption?.headline).toMatch(/crashed|is down/);
  store.send({ kind: 'pause' });
  expectExactCaption();
  store.close();
});

it.each(['isolate b1', 'power-loss b1'])('a count of lost records never trails the tally: %s', (fault) => {
  const sends = `produce t k from=p\nrun 1s\n${fault}\nproduce t k{n} count=300 rate=20 from=p`;
  const text = `cluster brokers=3\ntopic t assignment=1,2,3\nproducer p acks=0\nbegin\n${sends}`;
  const { store, onScreen } = openStory(text);
  store.send({ kind: 'pace', pace: { kind: 'steady', rate: 1 } });
  store.send({ kind: 'play', direction: 'forwards' });
  const counts = new Set<string>();
  while (onScreen().time < 14_000_000) {
    runFrame(50);
    const [, count] = onScreen().caption?.headline.match(/(\d+) records are lost/) ?? [];
    if (count === undefined) continue;
    expect(Number(count)).toBe(onScreen().board.tally?.states.lost);
    counts.add(count);
  }
  expect(counts.size).toBeGreaterThan(1);
  store.close();
});
