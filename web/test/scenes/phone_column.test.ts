// The playable embed's stage in a phone's column of text.

import { expect, it, onTestFinished } from 'vitest';
import { FREE_PLAY } from '../../src/model/playback/free_play';
import { englishWords } from '../../src/text/words';
import { partsOf } from '../fixtures/shapes';
import { storyNames } from '../fixtures/story_names';
import { illegibleParts } from './legibility';
import { languages, nameOf, newStore, type Picture, picturesOf, picturesOn, untilComputed } from './picture';

/** The element has a margin of 10 px on each side. */
const column = (width: number) => ({ name: `${width} px`, stage: { width: width - 20, height: 0 }, isEmbed: true });
const PHONES = [320, 340, 358, 390].map(column);

async function embed(request: { text: string } | { name: string }, screens = PHONES, inLanguages = languages) {
  const store = newStore();
  onTestFinished(() => store.close());
  store.set({ isSelfContained: true });
  store.open(request);
  await untilComputed(store);
  return async (lines?: string) => {
    if (lines) expect(store.act(lines.replaceAll('; ', '\n')), lines).toBeNull();
    await untilComputed(store);
    const { frame } = picturesOf(store, { inLanguages: [englishWords] })[0] as Picture;
    return inLanguages.flatMap((words) => picturesOn(screens, { ...frame, words }));
  };
}

const leadersRecords = ({ shapes }: Picture) =>
  partsOf(partsOf(shapes, 'row').slice(0, 1), 'record').map(({ text }) => text);
const STORY =
  'cluster brokers=3\ntopic orders assignment=1,2,3\nbegin\nproduce orders value=v count=3\nsettle\nsay end "Three."';
const send = (acks: string) => `produce orders value=v acks=${acks}; run 1s`;

it.each([
  ['free play', FREE_PLAY],
  ['a story', STORY],
])('%s shows the three newest records, and the newest one at risk', async (_, text) => {
  const after = await embed({ text });
  const expectInSight = async (lines: string, names: string) => {
    for (const picture of await after(lines)) {
      expect(leadersRecords(picture), `${nameOf(picture)}: ${lines}`).toEqual(expect.arrayContaining([...names]));
      expect(illegibleParts(picture), nameOf(picture)).toEqual([]);
    }
  };
  await expectInSight(`${send('all')}; run 1s`, 'BCD');
  await expectInSight(`cut b1-b2; cut b1-b3; ${send('1')}`, 'CDE');
  // Records with acks=all are waiting, so E stays the newest at risk. Each needs a connection of its own.
  for (const names of ['DEF', 'EFG', 'EFGH', 'EGHI', 'EHIJ'])
    await expectInSight(`producer p${names}; produce orders value=v from=p${names}; run 1s`, names);
  await expectInSight('heal b1; run 9s; produce orders value=v count=5; run 3s', 'MNO');
});

it("the brokers' buttons are whole words, and as large as a finger", async () => {
  for (const picture of await (await embed({ text: FREE_PLAY }))()) {
    const buttons = partsOf(picture.shapes, 'verb');
    expect(buttons).toHaveLength(3);
    for (const { rect, text } of buttons) {
      expect(Math.min(rect.width, rect.height), nameOf(picture)).toBeGreaterThanOrEqual(44);
      expect(text, nameOf(picture)).not.toContain('…');
    }
  }
});

it.each(storyNames.filter((_, index) => index % 4 === 0))('%s is legible when it is handed over', async (name) => {
  const pictures = await (await embed({ name }, [340, 688].map(column), [englishWords]))();
  expect(pictures.flatMap((picture) => illegibleParts(picture).map((it) => `${nameOf(picture)}: ${it}`))).toEqual([]);
});
