// Links in the address and in the element's attribute, and what is loaded for them. opened_links.test.ts has what
// the page then shows.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { playFor } from '../browser/clock.mjs';
import { broker, control, crashBroker, laptop, slider, withDetails } from '../browser/controls.mjs';
import { addressOf, of, openEmbed, openPage, shown, waitForEngine } from '../browser/site.mjs';
import { site, test } from '../browser/test.mjs';
import { hostWithoutRestart, loadShare } from '../engine/share.mjs';
import { startEngine } from '../engine/shipped.mjs';

const golden = JSON.parse(readFileSync('web/test/fixtures/golden_links.json', 'utf8'));
const byAbout = (words) => golden.find(({ about }) => about.includes(words));
let share;

test.beforeAll(async () => {
  share = await loadShare();
});
test.afterAll(async () => {
  await share.close();
});

/** A page opened at a fragment. */
async function withLink(fragment, work) {
  const { page, problems } = await openPage(site, laptop);
  await page.goto(site.address + fragment);
  await work(page);
  // A story that is not there has no reel either.
  assert.deepEqual(
    problems.filter((problem) => !/no_such_story\.reel|404 \(Not Found\)/.test(problem)),
    [],
  );
  await page.close();
}

const trouble = (page) => page.locator('.trouble');
const go = (page, fragment) => page.evaluate((fragment) => location.assign(fragment), fragment);

/** A link that the page itself makes, at a caption of its first story, and the position it means. */
async function fresh() {
  const store = new share.Store(share.words, hostWithoutRestart(startEngine()), () => {});
  store.open({ name: 'the_life_of_a_batch' }, 'appended');
  while (store.state.progressPercent !== null) await new Promise(setImmediate);
  const made = { link: await share.makeLink(store), position: store.state.shownRun.position };
  store.close();
  return made;
}

async function changed(link, change) {
  const { linked } = await share.readLink(share.words, link);
  return share.writeLink({ ...linked, ...change });
}

test('the element opens the link in its attribute, beside a strict content security policy', async () => {
  const { link, position } = byAbout('at a caption');
  const { page, problems } = await openEmbed(site, `<highwater-playground link="${link}"></highwater-playground>`, {
    policy: "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; connect-src 'self'; img-src data:",
  });
  await shown(page);
  assert.equal(await of(page, 'position'), position);
  const later = byAbout('at its end');
  await page
    .locator('highwater-playground')
    .evaluate((element, link) => element.setAttribute('link', link), later.link);
  const end = (later.corrected ?? later).position;
  await page.waitForFunction((to) => document.querySelector('highwater-playground').position === to, end);
  assert.deepEqual(problems, []);
  await page.close();
});

test('a link into a shipped story is shown from its reel: without controls no engine is fetched', async () => {
  const { link, position } = await fresh();
  const { page, problems, asked } = await openEmbed(
    site,
    `<highwater-playground controls="minimal" link="${link}"></highwater-playground>`,
  );
  await shown(page);
  assert.equal(await of(page, 'position'), position);
  await control(page, 'Next step').waitFor();
  await page.waitForTimeout(300);
  assert.deepEqual(
    asked.filter((file) => /wasm|engine/.test(file)),
    [],
  );
  assert.deepEqual(problems, []);
  await page.close();
});

test('a link opens with what mail and chat programs do to it', async () => {
  const { link, position } = byAbout('a person crashed a broker');
  await withLink(`${link.slice(0, 60).replace('#v', '#V')} ${link.slice(60)}&utm_source=chat).`, async (page) => {
    await waitForEngine(page);
    assert.deepEqual([await of(page, 'position'), await trouble(page).count()], [position, 0]);
  });
});

test("a link into a shipped story opens although the server lacks the stories' reels", async () => {
  const { page } = await openPage(site, laptop);
  await page.route('**/stories/*', (route) => route.fulfill({ status: 404 }));
  for (const [i, { link, position }] of [byAbout('at a caption'), byAbout('several acts')].entries()) {
    // A new query loads the page afresh. With only a new fragment the engine would be there already.
    await page.goto(`${site.address}?${i}${link}`);
    await waitForEngine(page);
    assert.deepEqual([await of(page, 'position'), await trouble(page).count()], [position, 0]);
  }
  await page.close();
});

test('a link to a story that has no reel says what is wrong and leads to the first story', async () => {
  const story = { name: 'no_such_story', hash: '0'.repeat(16) };
  await withLink(await changed(byAbout('at a caption').link, { story }), async (page) => {
    await trouble(page).getByText('There is no story called no_such_story').first().waitFor();
    await page.getByRole('button', { name: 'Play the first story' }).click();
    await broker(page, 1).waitFor();
    assert.equal(await trouble(page).count(), 0);
  });
});

test('a run that takes long is played when one has agreed to it', async () => {
  const text = 'cluster brokers=32\ntopic t partitions=64 replication-factor=3\nbegin\nrun 120s\n';
  const link = await changed(byAbout('at its begin').link, { story: { text } });
  await withLink(link, async (page) => {
    await trouble(page).getByText('This link takes a long time to play.').waitFor();
    await page.getByRole('button', { name: 'Play it anyway' }).click();
    await page.locator('.ov-strip:not([hidden]), .st-tile').first().waitFor();
    assert.equal((await addressOf(page)).hash, link);
  });
});

test('Try again opens the link that could not be opened, although the address has moved on', async () => {
  const { page } = await openPage(site, laptop);
  await page.route('**/*.open.js', (route) => route.fulfill({ status: 503 }));
  await page.goto(site.address);
  await waitForEngine(page);
  await control(page, 'Crash: broker 3').click();
  await control(page, 'Pause').click();
  const { link, position } = byAbout('a story of somebody, acted in');
  await go(page, link);
  await page.waitForURL(({ hash }) => hash !== link);
  await page.unroute('**/*.open.js');
  await control(page, 'Try again').click();
  await page.waitForFunction((to) => document.querySelector('highwater-playground').position === to, position);
  assert.match(await of(page, 'text'), /brokers=2 racks=a,b/);

  await go(page, '#v1.damaged');
  await trouble(page).getByText('This link is damaged.').waitFor();
  assert.equal(await of(page, 'position'), position);
  await page.close();
});

test('the address is a link to what is on screen once that rests, and loads again as it was', async () => {
  await withDetails(site, laptop, async (page) => {
    const entries = await page.evaluate(() => history.length);
    await crashBroker(page, 2);
    await playFor(page, 1000);
    await page.waitForURL(/#v1\./);
    const whilePlaying = page.url();
    await slider(page).press('End');
    await page.waitForURL(({ href }) => href !== whilePlaying);
    const before = [await of(page, 'position'), await of(page, 'digest')];
    assert.equal(await page.evaluate(() => history.length), entries, 'no entry of its own');
    await page.reload();
    await shown(page);
    assert.deepEqual([await of(page, 'position'), await of(page, 'digest')], before);
    assert.match(await of(page, 'text'), /crash b2\n/);
  });
});

test('other fragments, and other elements, are left alone', async () => {
  await withLink('#some-heading', async (page) => {
    await shown(page);
    await slider(page).press('End');
    await waitForEngine(page);
    assert.equal(await trouble(page).count(), 0);
  });
  const { link } = byAbout('at a caption');
  const { page } = await openEmbed(site, '<highwater-playground></highwater-playground>');
  await go(page, link);
  await shown(page);
  assert.equal(await page.evaluate(() => location.hash), link);
  assert.doesNotMatch(await page.locator('highwater-playground .caption h2').textContent(), /acks/);
  await page.close();
});
