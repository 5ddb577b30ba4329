// @ts-check
// Choosing a story by its question, and the address that follows the choice.

import assert from 'node:assert/strict';
import { seriousViolations } from '../browser/accessibility.mjs';
import { chooseStory, control, headline, laptop, phone, slider } from '../browser/controls.mjs';
import { of, openEmbed, openPage, waitForEngine, withPage } from '../browser/site.mjs';
import { site, test } from '../browser/test.mjs';

const finder = (page) => page.getByRole('dialog', { name: 'What do you want to know?' });
const card = (page, question) => finder(page).getByRole('button', { name: question });
const ONE_COPY = /^The notes topic has one replica/;

test('by keyboard a story is found in everyday words and opened', () =>
  withPage(site, laptop, async (page) => {
    await control(page, 'Stories').press('Enter');
    await finder(page).getByRole('heading', { name: 'Lost records' }).waitFor();
    assert.match(await card(page, 'Is acks=1 safe?').textContent(), /9 steps · \d min/);
    assert.equal(await finder(page).locator('.story-card:not(:has(svg))').count(), 0);
    assert.equal(await seriousViolations(page), '');
    await page.keyboard.type('<giraffe>');
    await finder(page).getByText('No story matches “<giraffe>”.').waitFor();
    assert.ok(await card(page, 'Is acks=1 safe?').isVisible());
    await page.keyboard.press('ControlOrMeta+a');
    await page.keyboard.type('split brain?');
    await page.keyboard.press('Enter');
    await headline(page, /broker 1, is about to be cut off/).waitFor();
    await finder(page).waitFor({ state: 'hidden' });
  }));

test('on a phone a common search is one tap, and nothing scrolls sideways with text of twice the size', () =>
  withPage(site, { ...phone, colorScheme: 'dark' }, async (page) => {
    await control(page, 'Stories').tap();
    await control(finder(page), 'duplicate').tap();
    await card(page, 'Why did I get a duplicate?').waitFor();
    assert.equal(await card(page, 'Is acks=1 safe?').count(), 0);
    assert.equal(await seriousViolations(page), '');
    await page.evaluate(() => document.documentElement.style.setProperty('font-size', '200%'));
    assert.equal(await finder(page).evaluate((dialog) => dialog.scrollWidth - dialog.clientWidth), 0);
    await card(page, 'Why did I get a duplicate?').tap();
    await headline(page, /^Two producers with acks=all/).waitFor();
  }));

test('without the stories folder the finder lists what the engine has', async () => {
  const { page } = await openPage(site, laptop);
  await page.route('**/stories/*', (route) => route.fulfill({ status: 404 }));
  await page.goto(site.firstStory);
  await chooseStory(page, 'replication_factor_one');
  await headline(page, ONE_COPY).waitFor();
  await page.close();
});

test('Reload shows the chosen story, Back the one before where it was left, and Forward the chosen one again', () =>
  withPage(site, laptop, async (page) => {
    await slider(page).press('End');
    await page.waitForURL(/#v1\./);
    const left = await of(page, 'position');
    await chooseStory(page, 'replication_factor_one');
    await page.reload();
    await headline(page, ONE_COPY).waitFor();
    await page.goBack();
    await headline(page, /46 records/).waitFor();
    assert.equal(await of(page, 'position'), left);
    await page.goForward();
    await headline(page, ONE_COPY).waitFor();
  }));

test('what was done in free play is there again after Reload, and after a story and Back', async () => {
  const { page, problems } = await openPage(site, laptop);
  const isCrashed = () =>
    page.waitForFunction(() => document.querySelector('highwater-playground')?.text?.includes('\ncrash b1'));
  await page.goto(site.address);
  await waitForEngine(page);
  await page
    .getByRole('button', { name: /^Crash/ })
    .first()
    .click();
  await page.waitForURL(/#v1\./);
  await page.reload();
  await isCrashed();
  await chooseStory(page, 'two_producers_one_order');
  await page.goBack();
  await isCrashed();
  await control(page, 'Start over').click();
  await page.waitForURL(site.address);
  assert.deepEqual(problems, []);
  await page.close();
});

test('a page that names its own first story also reloads the chosen one', async () => {
  const body = '<highwater-playground fragment story="two_producers_one_order"></highwater-playground>';
  const { page } = await openEmbed(site, body, laptop);
  await chooseStory(page, 'replication_factor_one');
  await page.waitForURL(/#v1\./);
  await page.reload();
  await headline(page, ONE_COPY).waitFor();
  await page.close();
});

test('an embed leaves the address and the history of its page alone', async () => {
  const { page } = await openEmbed(site, '<highwater-playground></highwater-playground>', laptop);
  const address = () => page.evaluate(() => [location.href, history.length]);
  const before = await address();
  await control(page, 'Stories').click();
  await card(page, 'Is one replica enough?').click();
  await headline(page, ONE_COPY).waitFor();
  assert.deepEqual(await address(), before);
  await page.close();
});
