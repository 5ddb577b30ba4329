// What the page shows of a link that it has opened. links.test.mjs has the moments of all golden links.

import { expect, it } from 'vitest';
import { hostForReel } from '../../src/engine/host';
import { parseReel } from '../../src/engine/reel';
import { readLink, writeLink } from '../../src/link/link';
import { makeLink } from '../../src/link/make';
import { openLink } from '../../src/link/open';
import type { LinkContent } from '../../src/model/saved/link_content';
import { englishWords } from '../../src/text/words';
// @ts-expect-error: a script without types.
import { engineAndReels } from '../fixtures/engine_and_reels.mjs';
import golden from '../fixtures/golden_links.json';
import { engineHost, FIRST_STORY, openDetails, openPage, Page } from '../fixtures/page';

const goldenLink = (words: string) => golden.find(({ about }) => about.includes(words)) ?? expect.unreachable(words);

async function changed(link: string | null, change: Partial<LinkContent>): Promise<string> {
  const read = await readLink(englishWords, link ?? '');
  return 'linked' in read ? writeLink({ ...read.linked, ...change }) : expect.unreachable(read.trouble.text);
}

async function pageAt(link: string): Promise<Page> {
  const page = new Page();
  await page.openLink(link);
  return page;
}

it('has the acts of its author, with their marks', async () => {
  const { link, position } = goldenLink('several acts');
  const page = await pageAt(link);
  expect([page.shownRun.position, page.text('.trouble')]).toEqual([position, '']);
  expect(page.storyText).toMatch(/cut b3-b1\n.*heal b3-b1\nproduce orders\.placed key=k9/s);
  await page.send({ kind: 'details', open: true }, { kind: 'lanes', open: true });
  expect(page.buttons('.lanes')).toContainEqual(expect.stringMatching(/Your command at .*: cut b3-b1/));
});

it('has its selection and its layers', async () => {
  const { link, corrected } = goldenLink('selected record');
  const page = await pageAt(link);
  expect(page.shownRun.position).toBe(corrected?.position);
  expect(page.text('.inspector')).toContain('partitionLeaderEpoch');
  await page.openTab('Internals');
  expect(page.field(/what has been flushed to disk/i).attributes.checked).toBe('true');
});

it('opens five minutes after the end of its story', async () => {
  const page = await pageAt(
    '#v1.og12ORXJUQ7CIAwA0Lv02yyssAm7illIgVaW6Ehc_TDGu8t-3_sC7_dtZ1jADONg4ALtrbk9TymUJwm2XCVgsfbMQ9vr00srx8cmHJtEiok0176VjtqT2bs0TsaRxzkZ6UMKyw2Ddx7tjOvvDw',
  );
  expect([page.shownRun.position, page.text('.trouble')]).toEqual([16_333, '']);
});

it('on a reel says that the result differs once the engine is there', async () => {
  const { store } = await openPage(FIRST_STORY, { at: 'appended' });
  const link = await changed(await makeLink(store), { outcome: 'f'.repeat(16) });
  const { files } = await engineAndReels();
  const packed = new Blob([files.get(`${FIRST_STORY.name}.reel`)]).stream();
  const reel = parseReel(await new Response(packed.pipeThrough(new DecompressionStream('gzip'))).text());
  const host = hostForReel(reel, [], { requestEngine() {}, requestStory() {} });
  const opened = await openLink(englishWords, link, host.catalog);
  const page = new Page({ host });
  expect('text' in opened && page.store.openLinkOnReel(host, opened)).toBe(true);
  expect(page.text('.trouble')).toBe('');
  page.store.engineLoaded(engineHost);
  expect(page.text('.trouble')).toContain('This link gives a different result than when it was made.');
  expect(page.all('.time-bar')).toHaveLength(1);
});

it('from another version lists the corrections in a notice that can be closed', async () => {
  const change = { engine: '0.0.1', outcome: 'f'.repeat(16) };
  const page = await pageAt(await changed(goldenLink('at a caption').link, change));
  expect(page.text('.trouble')).toContain('It was made with engine 0.0.1,');
  expect(page.text('.trouble details')).toMatch(/^What was corrected.*fences a silent broker/);
  await page.press('Close', '.trouble');
  expect(page.all('.trouble')).toEqual([]);
});

it('keeps what the user had done and the way back to it, and ends nothing if it is damaged', async () => {
  const page = await openDetails();
  await page.choose({ kind: 'broker', id: 3 }, /^Crash/);
  await page.press('Pause');
  const done = page.storyText;
  const { link, position } = goldenLink('a story of somebody, acted in');
  await page.openLink(link);
  expect(page.shownRun.position).toBe(position);
  expect(page.storyText).toContain('brokers=2 racks=a,b');

  await page.openLink('#v1.damaged');
  expect(page.text('.trouble')).toContain('This link is damaged.');
  expect(page.shownRun.position).toBe(position);
  await page.press(/^Go to “crash b3/);
  expect(page.storyText).toBe(done);
});
