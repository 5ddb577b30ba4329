// The words by which the stage shows compaction and log directories.

import { expect, it } from 'vitest';
import { allShapes } from '../../src/scene/shape';
import { newStore, picturesOf, untilComputed } from './picture';

it.each([
  ['a_compacted_log_skips_offsets', 'compacted', 'gone'],
  ['a_deleted_key_comes_back', 'missed', 'still here'],
  ['one_disk_fails_and_its_broker_lives', 'start', 'in /data/2'],
  ['one_disk_fails_and_its_broker_lives', 'failed', '/data/2 has failed'],
])('%s at %s shows "%s"', async (name, at, words) => {
  const store = newStore();
  store.open({ name });
  await untilComputed(store);
  store.send({ kind: 'at', at });
  const shapes = picturesOf(store).flatMap((picture) => picture.shapes);
  const texts = allShapes(shapes).flatMap(({ text }) => text ?? []);
  expect(texts.join(' ')).toContain(words);
  store.close();
});
