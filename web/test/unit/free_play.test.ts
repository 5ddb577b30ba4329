// Free play on the real engine under random acts: time never jumps back, and playback pauses only to let the user act.

import { beforeAll, expect, it } from 'vitest';
import type { Engine } from '../../src/engine/engine';
import { FREE_PLAY } from '../../src/model/free_play';
import type { Intent } from '../../src/model/intent';
import { connectionLines, topicSteppers } from '../../src/model/stage_controls';
import type { ShownRun } from '../../src/model/state';
import { Store } from '../../src/model/store';
import { loadMessages } from '../../src/text/messages';
// @ts-expect-error: a script without types.
import { seeded } from '../engine/random.mjs';
import { elapsedMs, playFor } from '../fixtures/animation_frames';
// @ts-expect-error: a script without types.
import { startEngine } from '../fixtures/engine_in_node.mjs';

let engine: Engine;

const FRAME_MS = 100;

beforeAll(async () => {
  engine = startEngine();
  await loadMessages();
});

function openFreePlay() {
  const store = new Store({ engine, restart() {}, onRestart: () => () => {}, isPanic: () => false }, () => {});
  store.open({ text: FREE_PLAY });
  return { store, shown: () => store.state.shown as ShownRun };
}

it('narrates and plays on, whatever is pressed and when', { timeout: 120_000 }, () => {
  for (let seed = 1; seed <= 2; seed++) {
    const randomBelow: (limit: number) => number = seeded(seed);
    const { store, shown } = openFreePlay();
    for (let acts = 0; acts < 20; acts++) {
      let time = Math.floor(shown().time);
      // Half of the indices are beyond the three brokers; a record is sent then.
      const broker = shown().board.brokers[randomBelow(6)];
      store.send({ kind: 'draft', change: { acks: (['0', '1'] as const)[randomBelow(4)] ?? 'all' } });
      if (broker === undefined) store.send({ kind: 'send-record', partition: 'orders-0' });
      else store.send({ kind: 'act', line: `${broker.state === 'down' ? 'start' : 'crash'} ${broker.node}` });
      for (let framesLeft = randomBelow(100); framesLeft >= 0; framesLeft--) {
        const { caption } = shown();
        const where = `seed ${seed}, act ${acts}: ${caption?.headline}`;
        expect(shown().time, where).toBeGreaterThanOrEqual(time);
        if (!shown().suggestion?.pauses) expect(store.state.playing, where).toBe('forwards');
        expect(shown().narration, where).not.toBeNull();
        time = Math.floor(shown().time);
        playFor(FRAME_MS);
      }
    }
    expect(store.state.branches, 'acting in the present leaves no branch').toHaveLength(1);
    store.close();
  }
});

/** Plays until the headline matches, and returns how many seconds that took on the screen. Gives up at 120. */
function secondsUntil(shown: () => ShownRun, headline: RegExp): number {
  const start = elapsedMs();
  while (!headline.test(shown().caption?.headline ?? '') && elapsedMs() - start < 120_000) playFor(FRAME_MS);
  return (elapsedMs() - start) / 1000;
}

it('waits for the reader while an acks=1 record can be lost, and goes on with Play', () => {
  const { store, shown } = openFreePlay();
  store.send({ kind: 'draft', change: { acks: '1' } });
  store.send({ kind: 'send-record', partition: 'orders-0' });
  // Playback pauses before the record is safe, so this wait gives up.
  expect(secondsUntil(shown, /is safe/)).toBe(120);
  expect(store.state.playing).toBeNull();
  expect(shown().suggestion?.action).toEqual({ kind: 'line', line: 'crash b1' });
  store.send({ kind: 'play', direction: 'forwards' });
  expect(secondsUntil(shown, /is safe/)).toBeLessThan(10);
});

it.each(['cut b3-b1', 'slow-disk b3 by=60s', 'slow b1-b3 by=60s', 'hold-replica b3'])(
  'shortens the wait for a follower after %s',
  (line) => {
    const { store, shown } = openFreePlay();
    store.send({ kind: 'act', line });
    store.send({ kind: 'send-record', partition: 'orders-0' });
    expect(secondsUntil(shown, /Record D is safe/)).toBeLessThan(20);
    expect(shown().caption?.text).toMatch(/^The leader took broker 3 out of the ISR/);
  },
);

it('leaves the run as it was when a line is wrong', () => {
  const { store } = openFreePlay();
  playFor(500);
  const before = store.storyText;
  expect(store.act('crash b9')?.message).toMatch(/b9/);
  expect(store.storyText).toBe(before);
});

it('undoes and redoes a control that runs several lines with one press', () => {
  const { store, shown } = openFreePlay();
  const commands = () => shown().timeline.acts.flatMap(({ byHand, command }) => (byHand ? command : []));
  const moreCopies = () => topicSteppers(shown().board, 'orders')[1]?.increase as Intent;
  // Each is a function, because a stepper's intent depends on the board at the time of the press.
  const presses: (() => Intent)[] = [
    () => ({ kind: 'act', line: connectionLines('b3-b1').cut }),
    () => ({ kind: 'act', line: connectionLines('b3-b1').heal }),
    () => ({ kind: 'send-record', partition: 'orders-0', losesAnswer: true }),
    moreCopies,
  ];
  const before: string[][] = [];
  for (const press of presses) {
    before.push(commands());
    store.send(press());
  }
  const all = commands();
  expect(all.length).toBeGreaterThan(8);
  for (const expected of before.toReversed()) {
    expect(store.state.actToUndo?.command, 'the button names the first line').toBe(all[expected.length]);
    store.send({ kind: 'undo' });
    expect(commands()).toEqual(expected);
  }
  for (const expected of [...before.slice(1), all]) {
    store.send({ kind: 'redo' });
    expect(commands()).toEqual(expected);
  }
});

it('has its consumer read the partitions that are added, also after starting again with fewer', () => {
  const { store, shown } = openFreePlay();
  const partitionStepper = () => topicSteppers(shown().board, 'orders')[0];
  const play = () => {
    store.send({ kind: 'play', direction: 'forwards' });
    playFor(15_000);
  };
  /** Returns the consumer's position in each partition afterwards. */
  const sendTwice = (partition: string) => {
    for (let sent = 0; sent < 2; sent++) store.send({ kind: 'send-record', partition });
    play();
    return shown().board.consumers[0]?.partitions.map(({ partition, position }) => `${partition}@${position}`);
  };
  for (let added = 0; added < 2; added++) {
    store.send(partitionStepper()?.increase as Intent);
    play();
  }
  expect(sendTwice('orders-2')).toEqual(['orders-0@3', 'orders-1@0', 'orders-2@2']);
  expect(shown().timeline.acts.filter(({ command }) => command === 'consume')).toHaveLength(2);
  store.send(partitionStepper()?.decrease as Intent);
  expect(shown().caption?.headline).toMatch(/^Kafka cannot remove a partition/);
  expect([store.state.story?.title, store.state.playing]).toEqual(['Free play', 'forwards']);
  expect(sendTwice('orders-1')).toEqual(['orders-0@3', 'orders-1@2']);
});
