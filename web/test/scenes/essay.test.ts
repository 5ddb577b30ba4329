// Where the essay quotes a figure, that figure has those words at one of its captions.

import { expect, it } from 'vitest';
import essay from '../../../extras/site/learn/essay.en.md?raw';
import { figureFrame } from '../../features/figures/figure_frame';
import { englishWords } from '../../src/text/words';
import type { Caption } from '../../types/view';
import { textOf } from '../fixtures/shapes';
import { newStore, picturesOf, picturesOn, shownRunOf, untilComputed } from './picture';

const COLUMN = { name: 'essay', stage: { width: 740, height: 0 }, isEmbed: true };

const fences = [...essay.matchAll(/^```highwater.*\n([^`]*)```/gm)];
const quotations = [...essay.matchAll(/[Tt]he figure [^.“]*“([^”]+)”/g)].map(({ 1: words = '', index }) => {
  const distanceTo = (fence: RegExpExecArray) => Math.max(fence.index - index, index - fence.index - fence[0].length);
  const [nearest] = fences.toSorted((a, b) => distanceTo(a) - distanceTo(b));
  return { words, story: nearest?.[1] ?? '' };
});

it.each(quotations)('the nearest figure says $words', async ({ words, story }) => {
  const store = newStore();
  store.open({ text: story });
  await untilComputed(store);
  const texts = shownRunOf(store).timeline.captions.flatMap(({ id }) => {
    store.send({ kind: 'at', at: id });
    const { board, timeline, caption } =
      picturesOf(store, { inLanguages: [englishWords] })[0]?.frame ?? expect.unreachable();
    const frame = figureFrame({ words: englishWords, board, timeline, caption: caption as Caption | null });
    return picturesOn([COLUMN], frame).map(({ shapes }) => textOf(shapes));
  });
  store.close();
  expect(texts.join('\n')).toContain(words);
});
