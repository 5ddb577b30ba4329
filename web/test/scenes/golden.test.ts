// The layout of the first story and of free play is as recorded in web/test/golden/scenes. If a change is intended,
// `node web/test/golden/bless.mjs` records it.

import { expect, it } from 'vitest';
import { FREE_PLAY } from '../../src/model/playback/free_play';
import type { StoryRequest } from '../../src/model/store/story_opener';
import { englishWords } from '../../src/text/words';
import { newStore, picturesOf, untilComputed } from './picture';
import { sceneLines } from './scene_text';

const FIRST_STORY = { name: 'the_life_of_a_batch' };
const SCENES: { name: string; story: StoryRequest; at: string | null }[] = [
  ...['start', 'appended', 'committed', 'crash', 'elected'].map((at) => ({ name: at, story: FIRST_STORY, at })),
  { name: 'free-play', story: { text: FREE_PLAY }, at: null },
];

it.each(SCENES)('$name is laid out as recorded, on each screen', async ({ name, story, at }) => {
  const store = newStore();
  store.open(story, at);
  await untilComputed(store);
  const pictures = picturesOf(store, { inLanguages: [englishWords] });
  store.close();
  for (const { screen, shapes } of pictures)
    await expect
      .soft(`${sceneLines(shapes).join('\n')}\n`)
      .toMatchFileSnapshot(`../golden/scenes/${screen.name}-${name}.txt`);
});
