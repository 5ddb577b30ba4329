// What the stage shows to a visitor who has left the tour.

import { expect, it } from 'vitest';
import type { Intent } from '../../src/model/store/intent';
import { pictureOf } from '../../src/model/subjects/picture';
import { openFreePlay } from '../fixtures/page';

it.each<[number, Intent]>([
  [2, { kind: 'add-topic' }],
  [0, { kind: 'act', line: 'create-partitions orders 4' }],
  [1, { kind: 'act', line: 'topic audit partitions=9 replication-factor=3' }],
])('in cluster %i, undoing %j brings the picture back', async (cluster, growth) => {
  const page = await openFreePlay();
  await page.send({ kind: 'free-play', cluster }, { kind: 'add-broker' });
  const shown = () => [pictureOf(page.store.state), page.shownRun.timeline.partitions, page.store.state.openPartition];
  const before = shown();
  await page.send(growth);
  await page.until(() => pictureOf(page.store.state) !== before[0]);
  await page.send({ kind: 'undo' });
  expect(shown()).toEqual(before);
});

it.each([
  ['crash b1 b2 b3\nrun 1s', 'leadership'],
  ['crash b1 b2 b3\nrun 12s', 'leadership'],
  ['crash b2 b3\nrun 12s', 'writes'],
])("after %j, the producer's Why asks about the outage instead of a written record", async (line, kind) => {
  const page = await openFreePlay();
  await page.send({ kind: 'send-record', partition: 'orders-0' });
  await page.act('run 2s', ...line.split('\n'));
  await page.pressOnStage(/^Why/);
  expect(page.store.state.userQuestion).toEqual({ kind, partition: 'orders-0' });
});
