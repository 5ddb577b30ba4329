// The map's focus, keys and layout, and the browser's history. lesson_map.test.ts has where its entries lead.

import assert from 'node:assert/strict';
import { playFor, playUntil, untilLaidOut } from '../browser/clock.mjs';
import { control, laptop, phone } from '../browser/controls.mjs';
import { of, openPage, waitForEngine } from '../browser/site.mjs';
import { site, test } from '../browser/test.mjs';
import { isInViewport } from '../browser/visibility.mjs';

const map = (page) => page.getByRole('dialog', { name: 'Lessons and stories' });
const focused = (page, name) => control(page, name).and(page.locator(':focus')).waitFor();

async function press(page, ...keys) {
  for (const key of keys) await page.keyboard.press(key);
}

test('the map by keyboard and on a phone, and Back from one of its stories', async () => {
  const { page, problems } = await openPage(site, { ...laptop, hasTouch: true });
  await page.goto(site.address);
  await waitForEngine(page);
  await control(page.locator('.header'), 'Lesson 1 of 8: Copy a record').press('Enter');
  await focused(page, /^Copy a record/);
  await press(page, 'Escape');
  await focused(page, 'Lesson 1 of 8: Copy a record');
  await press(page, 'Enter');
  await focused(page, /^Copy a record/);
  await press(page, 'ArrowDown', 'ArrowRight');
  await focused(page, /^Duplicates/);
  assert.doesNotMatch(await of(page, 'text'), /begin.*produce/s, 'the arrow keys have not pressed Try');
  await press(page, 'ArrowLeft', 'Enter');
  await focused(page, 'Lesson 2 of 8: Lose a record');
  await playUntil(page, control(page, 'Try: crash the leader now'));
  const digest = await of(page, 'digest');

  await press(page, 'Enter');
  await focused(page, /^Lose a record/);
  await press(page, 'ArrowRight', 'Enter');
  await focused(page, 'Choose a lesson');
  await control(page, 'Back to your run').press('Enter');
  await focused(page, 'Lesson 2 of 8: Lose a record');
  assert.equal(await of(page, 'digest'), digest);

  await page.setViewportSize(phone.viewport);
  const label = control(page, /^Lesson 2 of 8/);
  const [box, lastCluster] = await Promise.all([label.boundingBox(), control(page, '3 racks').boundingBox()]);
  assert.ok(box.height >= 44 && box.x >= lastCluster.x + lastCluster.width, JSON.stringify([box, lastCluster]));
  await label.tap();
  for (const name of [/^Copy a record/, /^Spread the leadership/, 'kafka-topics --describe'])
    assert.ok(await isInViewport(control(map(page), name)), String(name));
  await page.touchscreen.tap(200, 20);
  await map(page).waitFor({ state: 'hidden' });
  await label.tap();
  await control(map(page), 'How many copies?').tap();
  await control(page, 'Back to your run').waitFor();
  await page.goBack();
  await label.waitFor();
  assert.equal(await of(page, 'digest'), digest);
  await label.tap();
  await control(map(page), 'kafka-topics --describe').tap();
  await page.locator('.console-tab').getByText('PartitionCount').first().waitFor();
  assert.deepEqual(problems, []);
});

test('the rows come back from a story in the places that they had', async () => {
  const { page } = await openPage(site, laptop);
  await page.goto(site.address);
  await waitForEngine(page);
  const choose = async (entry) => {
    await page.locator('.map-button:visible').click();
    await control(map(page), entry).click();
  };
  const places = async () => {
    await untilLaidOut(page);
    return page.locator('.st-row').evaluateAll((rows) => rows.map((row) => row.getBoundingClientRect().toJSON()));
  };
  await choose(/Isolate the leader/);
  await page.locator('.st-tape').first().waitFor();
  await playFor(page, 1000);
  await control(page, 'Pause').click();
  const left = await places();
  await choose(/^The controller/);
  await control(page, 'Back to your run').click();
  assert.deepEqual([await places(), await of(page, 'playing')], [left, undefined]);
});

test("after a choice in the site's map, a presenter's remote goes on", async () => {
  const { page } = await openPage(site, laptop);
  await page.goto(site.siteAddress);
  await waitForEngine(page);
  await page.locator('.map-button:visible').click();
  await control(map(page), /^Lose a record/).click();
  await playUntil(page, control(page, 'Try: crash the leader now'));
  await press(page, 'PageDown');
  await playUntil(page, control(page, 'Try: start broker 1 again'));
  await press(page, 'ArrowRight');
  assert.match(await of(page, 'text'), /^crash b1$.*^start b1$/ms);
});

test('the second click of a double click in the map presses nothing behind it', async () => {
  const { page } = await openPage(site, laptop);
  await page.goto(site.address);
  await waitForEngine(page);
  await page.locator('.main').evaluate((main) => {
    for (const type of ['pointerdown', 'click'])
      main.addEventListener(type, () => main.setAttribute('data-pressed', ''));
  });
  await page.locator('.header .map-button').click();
  await control(map(page), /^Cut off a follower/).dblclick();
  await control(page, /^Lesson 4/).waitFor();
  assert.equal(await page.locator('.main[data-pressed]').count(), 0);
});
