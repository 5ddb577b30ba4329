// Free play on the real engine under random acts: time never stops or jumps back, and what is said agrees with the board.

import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import type { Engine } from '../../src/engine/engine';
import type { PartitionView } from '../../src/engine/view';
import { FREE_PLAY } from '../../src/model/free_play';
import type { Shown } from '../../src/model/state';
import { Store } from '../../src/model/store';
import { fetchBeyond } from '../../src/text/beyond';
// @ts-expect-error: a script without types.
import { seeded } from '../engine/chance.mjs';
// @ts-expect-error: a script without types.
import { startEngine } from '../fixtures/engine_in_node.mjs';

let engine: Engine;
let frames: ((now: number) => void)[] = [];
let now = 0;

beforeAll(async () => {
  engine = startEngine();
  await fetchBeyond();
  vi.stubGlobal('requestAnimationFrame', (work: (now: number) => void) => frames.push(work));
});
afterAll(() => vi.unstubAllGlobals());

function opened() {
  frames = [];
  const store = new Store({ engine, restart() {}, onRestart: () => () => {}, isDead: () => false }, () => {});
  store.open({ text: FREE_PLAY });
  return { store, shown: () => store.state.shown as Shown };
}

function frame(): void {
  now += 100;
  for (const work of frames.splice(0)) work(now);
}

const replica = ({ replicas }: PartitionView, id: number | null) => replicas.find(({ broker }) => broker === id);

/** A headline, and what has to hold of the partition given the numbers in it. */
const claims: [RegExp, (partition: PartitionView, first: number, second: number) => boolean][] = [
  [/^Broker (\d) leads now/, ({ leader }, id) => leader === id],
  [/^Broker (\d) is in sync again/, ({ isr }, id) => isr.includes(id)],
  [/^Broker (\d) is not in sync/, ({ isr }, id) => !isr.includes(id)],
  [/^Nobody leads/, ({ leader }) => leader === null],
  [/No new one is named/, (partition) => replica(partition, partition.leader)?.role === 'offline'],
  [/^Refused/, ({ isr }) => isr.length < 2],
  [
    /^Only broker (\d) has record (\d+)/,
    (partition, id, offset) => (replica(partition, id)?.logEndOffset ?? 0) > offset,
  ],
  [
    /^Record (\d+) is safe/,
    ({ replicas }, offset) => replicas.filter(({ logEndOffset }) => logEndOffset > offset).length >= 2,
  ],
];

it('says only what holds, whatever is pressed and when', { timeout: 120_000 }, () => {
  const made = new Set<RegExp>();
  for (let seed = 1; seed <= 5; seed++) {
    const below: (limit: number) => number = seeded(seed);
    const { store, shown } = opened();
    for (let acts = 0; acts < 20; acts++) {
      let time = Math.floor(shown().time);
      const broker = shown().board.brokers[below(6)];
      store.send({ want: 'draft', change: { acks: (['0', '1'] as const)[below(4)] ?? 'all' } });
      if (broker === undefined) store.send({ want: 'send-record', partition: 'orders-0' });
      else store.send({ want: 'act', line: `${broker.state === 'down' ? 'start' : 'crash'} ${broker.node}` });
      for (let left = below(100); left >= 0; left--) {
        const { caption, board } = shown();
        const where = `seed ${seed}, act ${acts}: ${caption?.headline}`;
        expect(shown().time, where).toBeGreaterThanOrEqual(time);
        expect(store.state.playing, where).toBe('forwards');
        for (const [claim, holds] of claims) {
          const found = caption?.headline.match(claim);
          if (!found) continue;
          made.add(claim);
          expect(holds(board.partitions[0] as PartitionView, Number(found[1]), Number(found[2])), where).toBe(true);
        }
        time = Math.floor(shown().time);
        frame();
      }
    }
    expect(store.state.branches, 'acting in the present leaves no branch').toHaveLength(1);
  }
  expect(made.size).toBe(claims.length);
});

it('leaves the run as it was when a line is wrong', () => {
  const { store } = opened();
  for (let count = 0; count < 5; count++) frame();
  const before = store.storyText;
  expect(store.act('crash b9')?.message).toMatch(/b9/);
  expect(store.storyText).toBe(before);
});
