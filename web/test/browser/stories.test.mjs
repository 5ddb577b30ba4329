// Every story that comes with the page opens on it, goes to its end and comes back, without a word in the console.

import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { control, desktop, slider } from './controls.mjs';
import { engineThere, openPage, openSite, shown } from './site.mjs';

let site;

before(async () => {
  site = await openSite();
});
after(() => site.close());

test('every story opens, goes to its end and comes back to the same state', async () => {
  const { page, problems } = await openPage(site, desktop);
  await page.goto(site.address);
  await shown(page);
  await engineThere(page);
  await control(page, 'Stories').click();
  await page.locator('.story-card').nth(30).waitFor();
  const names = await page.locator('.story-card').evaluateAll((cards) => cards.map(({ dataset }) => dataset.story));
  await page.keyboard.press('Escape');
  const standing = () =>
    page.locator('highwater-playground').evaluate(({ position, digest }) => ({ position, digest }));
  for (const name of names) {
    await page.locator('highwater-playground').evaluate((element, name) => {
      element.story = name;
      return new Promise((ready) => element.addEventListener('highwater-ready', () => ready()));
    }, name);
    await engineThere(page);
    const place = slider(page);
    await place.press('Home');
    const begin = await standing();
    await place.press('End');
    const end = await standing();
    assert.ok(end.position > begin.position, name);
    assert.equal(await page.getByRole('alert').count(), 0, name);
    await place.press('Home');
    assert.deepEqual(await standing(), begin, name);
  }
  assert.deepEqual(problems, []);
  await page.close();
});
