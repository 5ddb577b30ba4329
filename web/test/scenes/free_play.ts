// Free play, for tests that act and then look at its pictures.

import { expect, onTestFinished } from 'vitest';
import { FREE_PLAY_CLUSTERS } from '../../src/model/playback/free_play';
import { englishWords } from '../../src/text/words';
import { partsOf } from '../fixtures/shapes';
import { newStore, type Picture, picturesOf, untilComputed } from './picture';

/** Returns a function that acts, and gives the pictures on a laptop, a tablet and a phone. */
export function freePlay(cluster = 0, { pauses = false } = {}) {
  const store = newStore();
  onTestFinished(() => store.close());
  store.open({ text: FREE_PLAY_CLUSTERS[cluster] ?? '' });
  return async (lines: string) => {
    expect(store.act(lines.replaceAll('; ', '\n')), lines).toBeNull();
    await untilComputed(store);
    if (pauses) store.send({ kind: 'pause' });
    return picturesOf(store, { inLanguages: [englishWords] }) as [Picture, Picture, Picture];
  };
}

export const rowOf = ({ shapes }: Picture, broker: number) =>
  partsOf(shapes, 'row').filter(({ key }) => key === broker);
