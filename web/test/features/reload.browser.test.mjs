// @ts-check
// A reload loses nothing that the user has done. An embed stores nothing.

import assert from 'node:assert/strict';
import { playFor } from '../browser/clock.mjs';
import { broker, control, editor, entry, laptop, openDock, openTool, runText } from '../browser/controls.mjs';
import { of, openEmbed, openPage, waitForEngine } from '../browser/site.mjs';
import { site, test } from '../browser/test.mjs';

/** @import { Page } from 'playwright-core' */

/** @param {string} name @param {(page: Page) => Promise<void>} work */
function inFreePlay(name, work) {
  test(name, async () => {
    const { page, problems } = await openPage(site, laptop);
    await page.goto(site.address);
    await waitForEngine(page);
    await work(page);
    assert.deepEqual(problems, []);
    await page.close();
  });
}

/** @param {Page} page */
async function reload(page) {
  await page.reload();
  await waitForEngine(page);
}

/** @param {Page} page */
const actsOf = async (page) => (await of(page, 'text')).match(/OrderPlaced|crash b\d/g) ?? [];
/** @param {Page} page @param {number} id */
const crash = (page, id) => page.locator(`[data-broker="${id}"] [data-verb="crash"]`).click();
const STORY = 'cluster brokers=2\ntopic mine assignment=1,2\n';

inFreePlay(
  'ten quick sends are there after an immediate reload, at the same moment, but not on a new visit',
  async (page) => {
    for (let i = 0; i < 10; i++) {
      await control(page, 'Send a record').click();
      await playFor(page, 400);
    }
    const before = [await actsOf(page), await of(page, 'position'), await of(page, 'digest')];
    assert.equal(before[0].length, 10);
    // Twice, because the first reload has to leave it saved.
    for (let i = 0; i < 2; i++) {
      await reload(page);
      assert.deepEqual([await actsOf(page), await of(page, 'position'), await of(page, 'digest')], before);
    }
    await control(page, 'Send a record').click();
    assert.equal((await actsOf(page)).length, 11);
    // Three records of the set-up and ten sent before: the letters go on.
    await page.locator('[data-kind="producer"] [data-name="N"]').waitFor();

    await page.goto(`${site.address}gallery.css`);
    await page.goto(site.address);
    await waitForEngine(page);
    assert.deepEqual(await actsOf(page), []);
  },
);

inFreePlay('the last act is kept although the address changes while the reload waits for the server', async (page) => {
  await crash(page, 1);
  await page.waitForFunction(() => location.hash !== '');
  await control(page, 'Crash: broker 2').press('Enter');
  assert.deepEqual(await actsOf(page), ['crash b1', 'crash b2'], 'before the reload');
  const isPage = (/** @type {URL} */ url) => url.pathname === new URL(site.address).pathname;
  const request = new Promise((resolve) => void page.route(isPage, resolve));
  const addressChanged = page.waitForEvent('framenavigated');
  // The page's own delayed update of the address does the same.
  await page.evaluate(() => {
    location.reload();
    setTimeout(() => history.replaceState(history.state, '', '#v1-outdated'), 100);
  });
  await addressChanged;
  await Promise.all([page.waitForEvent('load'), (await request).continue()]);
  await waitForEngine(page);
  assert.deepEqual(await actsOf(page), ['crash b1', 'crash b2']);
});

inFreePlay("a reload opens Inspect for a selection that it showed, and not for a broker's menu", async (page) => {
  await broker(page, 2).click();
  await entry(page, /Pause/).click();
  await reload(page);
  assert.equal(await control(page, 'Inspect').getAttribute('aria-expanded'), 'false');
  await broker(page, 2).click();
  await page.keyboard.press('Escape');
  await openDock(page);
  await reload(page);
  await page.locator('.side').getByRole('heading', { name: 'Broker 2' }).waitFor();
});

inFreePlay("the console's history and text in the editor are kept, whether that was run or not", async (page) => {
  const prompt = page.getByLabel('Kafka command');
  await openTool(page, 'Console');
  await prompt.fill('kafka-topics --list');
  await prompt.press('Enter');
  await openTool(page, 'Story text');
  await editor(page).fill(`${STORY}half a li`);
  await reload(page);
  await openTool(page, 'Console');
  await prompt.press('ArrowUp');
  assert.equal(await prompt.inputValue(), 'kafka-topics --list');
  await openTool(page, 'Story text');
  assert.equal(await editor(page).inputValue(), `${STORY}half a li`);
  await page.keyboard.press('Escape');

  await runText(page, STORY);
  await reload(page);
  assert.equal(await of(page, 'text'), STORY);
  await openTool(page, 'Story text');
  assert.equal(await editor(page).inputValue(), STORY);
});

test('acts made before the engine has loaded are kept, also through a reload without the engine', async () => {
  const { page } = await openPage(site, laptop);
  await page.route('**/*.wasm*', () => {});
  await page.goto(site.address);
  await control(page, 'Send a record').click();
  await page.waitForFunction(() => document.querySelector('highwater-playground')?.text?.includes('OrderPlaced'));
  await crash(page, 2);
  await page.getByText('Your action is queued.').waitFor();
  await page.reload();
  await page.getByText('Loading the engine').waitFor();
  await page.unrouteAll({ behavior: 'ignoreErrors' });
  await reload(page);
  assert.deepEqual(await actsOf(page), ['OrderPlaced', 'crash b2']);
  await page.close();
});

for (const [name, body] of [
  ['an element', '<highwater-playground data-free-play style="height: 700px"></highwater-playground>'],
  ['the page in a frame', '<iframe src="index.html" width="1200" height="700"></iframe>'],
]) {
  test(`${name} stores nothing`, async () => {
    const { page } = await openEmbed(site, body, laptop);
    const embed = body?.includes('iframe') ? page.frameLocator('iframe').locator('body') : page.locator('body');
    await control(embed, 'Send a record').click();
    await openTool(embed, 'Story text');
    await embed.getByRole('textbox', { name: 'Story text' }).fill(STORY);
    await page.keyboard.press('Escape');
    await control(embed, 'Inspect').click();
    await control(embed, 'Share').click();
    await control(embed, 'iframe').click();
    await embed.getByLabel('Show the whole playground').check();
    await page.keyboard.press('Escape');
    await control(embed, 'Your cluster').click();
    await control(embed, 'Try an example').click();
    await embed
      .getByText(/partitions are under-replicated/)
      .first()
      .waitFor();
    await page.reload();
    assert.deepEqual(await page.evaluate(() => [sessionStorage.length, localStorage.length]), [0, 0]);
    await page.close();
  });
}
