// The records of free play's three logs: how many are in sight, and what they are called.

import { expect, it, onTestFinished } from 'vitest';
import { hostWithoutRestart } from '../../src/engine/engine';
import { openLink } from '../../src/link/open';
import { FREE_PLAY_CLUSTERS } from '../../src/model/playback/free_play';
import type { Store } from '../../src/model/store/store';
import { englishWords } from '../../src/text/words';
import { readReleasedLinks } from '../engine/released_links.mjs';
import { partsOf } from '../fixtures/shapes';
import { illegibleParts } from './legibility';
import { engine, nameOf, newStore, type Picture, picturesOf, picturesOn, shownRunOf, untilComputed } from './picture';

/** The stages of windows from 1366 px on, both low and tall. */
const STAGES = [1306, 1345, 1380, 1476, 1620, 1860, 2500].flatMap((width) =>
  [440, 560, 740, 1200].map((height) => ({ name: `${width} × ${height}`, stage: { width, height } })),
);

const picturesNow = (store: Store) => picturesOn(STAGES, picturesOf(store)[0]?.frame ?? expect.unreachable());

/** For each replica, the texts in its cells and the names of all its records. */
function logsOf({ scene, shapes }: Picture) {
  return scene.panels.map(({ broker, partition, replica }) => {
    const cells = partsOf(shapes, 'record').filter(
      ({ interaction: { entity } = {} }) =>
        entity?.kind === 'record' && entity.broker === broker.id && entity.partition === partition.name,
    );
    return { shown: cells.map(({ text }) => text), names: replica.records.map(({ name }) => name) };
  });
}

function threeLogs(): Store {
  const store = newStore();
  onTestFinished(() => store.close());
  store.open({ text: FREE_PLAY_CLUSTERS[1] ?? '' });
  return store;
}

function send(store: Store, byKey: boolean, partition = 'orders-0'): void {
  store.send({ kind: 'send-record', partition, byKey });
  expect(store.act('run 2s')).toBeNull();
}

it('each replica shows its three newest records, by their letters', () => {
  const store = threeLogs();
  // The last letter is Z, and orders-0 gets past offset 12, where its fold is wider.
  for (let sent = 1; sent <= 23; sent += 1) {
    send(store, sent % 3 === 0);
    for (const picture of sent % 5 === 0 || sent === 23 ? picturesNow(store) : []) {
      for (const { shown, names } of logsOf(picture)) expect(shown.slice(-3), nameOf(picture)).toEqual(names.slice(-3));
      expect(illegibleParts(picture), nameOf(picture)).toEqual([]);
    }
  }
});

it('no two records share a name, however they are sent', () => {
  const store = threeLogs();
  for (const partition of ['orders-1', 'orders-2']) {
    send(store, true);
    send(store, false, partition);
    expect(store.act('produce orders value=v count=2 partition=0\nrun 2s')).toBeNull();
  }
  send(store, true);
  const logs = logsOf(picturesNow(store)[0] ?? expect.unreachable()).slice(0, 3);
  expect(logs.flatMap(({ names }) => names).sort()).toEqual([...'ABCDEFGHIJKL']);
  expect(store.storyText?.match(/(?<=key=)\w+/g)).toEqual([...'DEHIL']);
});

it('a program that spreads records without asking for a letter still gets k1', () => {
  const store = threeLogs();
  const blank = { key: '', value: 'v', headers: '', count: '', rate: '', size: '' };
  const records = { ...blank, topic: 'orders', partition: 'by-key', acks: 'all' };
  const request = { kind: 'produce', records, losesAnswer: false } as const;
  expect(store.read(({ session }) => session.actionLines(shownRunOf(store).position, request))).toContain('key=k1 ');
});

it('the longer names in a link of 0.10.0 are whole', async () => {
  const { link = '' } = readReleasedLinks().find(({ name }) => name === '0.10.0_tour/three_logs/k11') ?? {};
  const opened = await openLink(englishWords, link, engine);
  const store = threeLogs();
  store.openLink(hostWithoutRestart(engine), 'trouble' in opened ? expect.unreachable() : opened);
  await untilComputed(store);
  for (const picture of picturesNow(store)) {
    const logs = logsOf(picture);
    for (const { shown, names } of logs)
      expect(shown, nameOf(picture)).toEqual(names.slice(-Math.max(1, shown.length)));
    expect(logs.flatMap(({ shown }) => shown)).toContain('k11');
  }
});
