// Free play's lettered logs: they stand still whatever the reader does, they draw why things happen, and they forget a
// loss that is over.

import { expect, it } from 'vitest';
import { bottom, type Rect, right } from '../../src/scene/geometry';
import { notesOf } from '../../src/scene/parts/notes';
import type { Shape } from '../../src/scene/shape';
import { panelTexts } from '../../src/scene/stage/panel_texts';
import { seeded } from '../engine/random.mjs';
import { partsOf, textOf } from '../fixtures/shapes';
import { freePlay, rowOf } from './free_play';
import { illegibleParts } from './legibility';
import { nameOf, type Picture } from './picture';

const textsOf = (shapes: Shape[], part: string) => partsOf(shapes, part).map((shape) => textOf([shape]));

/** Broker 1 has acknowledged D at offset 3, and crashed before it was copied. Broker 2 leads in epoch 1. */
const LOSS = 'cut b1-b2; cut b1-b3; produce orders value=v from=producer-acks-1; run 1s; crash b1; run 12s; heal b1';

it.each([1, 2, 3, 4])('no tile changes size, moves right or reappears: seed %i', async (seed) => {
  const below: (limit: number) => number = seeded(seed);
  const after = freePlay(Number(seed === 4));
  const sizes = new Map<string, string>();
  const places = new Map<string, number>();
  const faults: string[] = [];
  const look = (picture: Picture) => {
    for (const { partition, spans, step, gap, cellHeight } of picture.scene.grids) {
      const log = `${nameOf(picture)}, ${partition.name}`;
      const size = `${step - gap} × ${cellHeight}`;
      if (size !== (sizes.get(log) ?? size)) faults.push(`${log}: ${sizes.get(log)} becomes ${size}`);
      sizes.set(log, size);
      for (const { from, to, isFold, x } of spans)
        for (let offset = from; offset < to; offset += 1) {
          const place = isFold ? Number.NEGATIVE_INFINITY : x;
          if (place > (places.get(`${log}@${offset}`) ?? place) + 0.1) faults.push(`${log}@${offset} moves right`);
          places.set(`${log}@${offset}`, place);
        }
    }
    faults.push(...illegibleParts(picture).map((fault) => `${nameOf(picture)}: ${fault}`));
  };
  for (let round = 0; round < 4; round += 1) {
    const broker = `b${1 + below(3)}`;
    const send = `produce orders value=v from=producer-acks-1; run ${300 + below(600)}ms`;
    const steps = [send, `isolate ${broker}; ${send}`, 'run 12s', send, `heal ${broker}; run 700ms`, 'run 45s', send];
    for (const lines of steps) (await after(lines)).forEach(look);
  }
  expect(faults).toEqual([]);
  expect([...places.values()]).toContain(Number.NEGATIVE_INFINITY);
});

it('a lost record is in the log that has it, and after its truncation only with the producer', async () => {
  const after = freePlay();
  const redIn = (shapes: Shape[]) =>
    ['record', 'chip', 'offset']
      .flatMap((part) => partsOf(shapes, part))
      .filter(({ look }) => /^los[st]/.test(`${look}`));
  const [lost] = await after(`${LOSS}; produce orders value=v; run 5s`);
  expect([1, 2, 3].map((broker) => textOf(redIn(rowOf(lost, broker))))).toEqual(['D', '', '']);
  const [{ shapes }] = await after('start b1; run 10s');
  const [producer] = partsOf(shapes, 'client');
  expect(redIn(shapes)).toEqual(redIn([producer as Shape]));
  expect(textOf([producer as Shape])).toMatch(/D .*lost with acks=1 E ✓ written .* 1 lost/);
});

it("the producer's card doesn't blame the acks with which the set-up has sent its records", async () => {
  const [{ shapes }] = await freePlay()('power-loss b1 b2 b3; run 12s; start b1 b2 b3; run 15s');
  const card = textOf(partsOf(shapes, 'client').slice(0, 1));
  expect(card).toMatch(/lost/);
  expect(card).not.toMatch(/with acks=[01]/);
});

it("the producer's card keeps a lost record, however wide the later results are", async () => {
  const after = freePlay();
  await after(`produce orders value=v; run 2s; ${LOSS}; start b1; run 10s`);
  const retried = 'produce orders value=v; crash b2; run 15s';
  for (const lines of [
    retried,
    'start b2; run 10s; produce orders value=v; run 2s',
    'produce orders value=v count=3; run 4s',
  ]) {
    const [{ shapes }] = await after(lines);
    expect(textOf(partsOf(shapes, 'client').slice(0, 1)), lines).toMatch(/E lost with acks=1 .*✓ written/);
    if (lines === retried) expect(textsOf(shapes, 'why')).toEqual(['Why?']);
  }
});

it('a rule parts the minimum from the replicas that are out of the ISR', async () => {
  const [{ shapes }] = await freePlay()('crash b3; run 12s');
  const pieces = partsOf(shapes, 'isr')[0]?.children?.map(({ part, text }) => text ?? part);
  expect(pieces?.slice(-4)).toEqual(['minimum 2', 'rule', 'out', '3']);
});

it('the epochs show where a returning replica has diverged, until it has truncated', async () => {
  const after = freePlay();
  for (const { shapes } of await after(LOSS)) expect(partsOf(shapes, 'band')).toEqual([]);
  for (const picture of await after('start b1; run until b1.orders-0 role=follower')) {
    const [stale, leader] = [1, 2].map((broker) => partsOf(rowOf(picture, broker), 'band'));
    expect(
      [stale, leader].map((bands) => textOf(bands ?? [])),
      nameOf(picture),
    ).toEqual(['epoch 0', 'epoch 0 epoch 1']);
    // The leader's epoch 1 begins at offset 3, where the other log still has a record of epoch 0.
    const record = partsOf(rowOf(picture, 1), 'record').at(-1)?.rect as Rect;
    expect(leader?.[1]?.rect.x).toBeCloseTo(record.x);
    expect(right(stale?.[0]?.rect as Rect)).toBeCloseTo(right(record));
    expect(illegibleParts(picture)).toEqual([]);
  }
  for (const { shapes } of await after('run 10s')) expect(partsOf(shapes, 'band')).toEqual([]);
});

it('a follower asks for the offset after its last record', async () => {
  const after = freePlay();
  const [copied] = await after('produce orders value=v; run until b3.orders-0 leo=4; run 10ms');
  expect(textsOf(copied.shapes, 'mover')).toContain('4?');
  // A leader holds a fetch for 500 ms if it has nothing new.
  const inSlots = new Set<string>();
  for (let step = 0; step < 5; step += 1)
    for (const text of textsOf((await after('run 300ms'))[0].shapes, 'fetch')) inSlots.add(text);
  expect([...inSlots].filter(Boolean)).toEqual(['fetch 4']);
});

it("heartbeats refill a broker's bar, and a silent broker's drains until it is fenced", async () => {
  const after = freePlay();
  /** Of a session of 9 s. */
  const secondsLeft = async (lines: string) => {
    const [{ shapes }] = await after(lines);
    const bars = partsOf(shapes, 'bar');
    return partsOf(shapes, 'meter-fill').map(({ rect }, index) => (9 * rect.width) / (bars[index]?.rect.width ?? 0));
  };
  // Heartbeats are 2 s apart, and widths are rounded.
  const [silent, ...others] = await secondsLeft('crash b1; run 4s');
  expect(silent).toBeGreaterThan(2.8);
  expect(silent).toBeLessThan(5.2);
  expect(others.map((seconds) => seconds > 6.8)).toEqual([true, true]);
  expect((await secondsLeft('run 6s')).map((seconds) => seconds > 0)).toEqual([false, true, true]);
});

it('three logs have equal columns with their arrows, and on a phone they say who leads', async () => {
  const after = freePlay(1);
  for (const [laptop, tablet, phone] of [await after('run 1s'), await after('crash b1; run 12s; start b1; run 9s')]) {
    for (const { grids, arrows } of [laptop.scene, tablet.scene]) {
      expect(new Set(grids.map(({ width }) => width)).size).toBe(1);
      expect(grids.map((grid) => arrows.filter(({ follower }) => follower.grid === grid).length)).toEqual([2, 2, 2]);
    }
    const roles = textsOf(phone.shapes, 'role');
    // Once broker 1 is back in sync, its replica of orders-0 says "preferred".
    const preferred = phone.frame.board.partitions[0]?.leader === 1 ? 0 : 1;
    const counts = ['★ leader', 'follower', 'preferred'].map((role) => roles.filter((it) => it.endsWith(role)).length);
    expect(counts).toEqual([3, 6 - preferred, preferred]);
  }
});

it('two notes that look alike are further apart than the lines of one', async () => {
  const [{ scene }] = await freePlay()('crash b1');
  const gapBefore = (look: 'fault' | 'plain') => {
    const state = notesOf(['down: crashed'], { look: 'fault' });
    const notes = [...state, ...notesOf(['the only copy'], { look, startsLine: true })];
    const [first, second] = panelTexts(scene.panels[0] ?? expect.unreachable(), [], notes);
    return Number(second?.rect.y) - bottom(first?.rect ?? expect.unreachable());
  };
  expect(gapBefore('fault')).toBeGreaterThanOrEqual(6);
  expect(gapBefore('plain')).toBeCloseTo(0);
});

// Kafka's leader removes a follower after 30 s, at a check every 15 s, but only through the controller. A silent leader
// is fenced after 9 s, and the next one starts its own clocks.
it.each([
  ['cut b1-b3', true],
  ['isolate b1', false],
  ['cut b1-b3; cut b1-c1', false],
  ['cut b1-b3; crash c1', false],
])('after %s, broker 3 counts down to the lag limit only if that removes it', async (fault, isRemoved) => {
  const after = freePlay();
  const [laptop] = await after(`${fault}; produce orders value=v from=producer-acks-1; run 4s`);
  expect(/lag limit in/.test(textOf(rowOf(laptop, 3)))).toBe(isRemoved);
  const [later] = await after('run 50s');
  expect(later.frame.board.partitions[0]?.isr.includes(3)).toBe(!isRemoved);
});

const HASTY_SEND = 'produce orders value=v from=producer-acks-1; run 400ms';
/** Five records are committed, and the isolated broker 1 has acknowledged F and G after it lost its followers. */
const STALE_LEADER = `produce orders value=v count=2; run 2s; isolate b1; ${HASTY_SEND}; ${HASTY_SEND}; run 12s`;

it('says "lost" below the lost records, and never below committed ones', async () => {
  const after = freePlay();
  for (const lines of [STALE_LEADER, 'crash b1; run 1s'])
    for (const picture of await after(lines)) {
      const row = rowOf(picture, 1);
      const [note] = partsOf(row, 'tail').filter(({ text }) => text?.includes('lost'));
      const [firstLost] = partsOf(row, 'record').filter(({ look }) => look === 'lost');
      expect(note?.rect.x, nameOf(picture)).toBeGreaterThanOrEqual((firstLost?.rect.x ?? Number.NaN) - 1);
    }
});

it('lists a waiting record on the producer’s card before old losses and failures', async () => {
  const after = freePlay();
  const expectListed = (pictures: Picture[], name: string) => {
    for (const picture of pictures)
      expect(textsOf(partsOf(picture.shapes, 'client').slice(0, 1), 'chip'), nameOf(picture)).toContain(name);
  };
  expectListed(await after(`${STALE_LEADER}; crash b3; run 12s; produce orders value=v; run 1s`), 'H');
  expectListed(await after(HASTY_SEND), 'H');
  // By now H has failed.
  expectListed(await after('run 125s; produce orders value=v; run 50ms'), 'J');
});
