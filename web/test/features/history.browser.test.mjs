// @ts-check
// Back and Forward return to each run as the user has left it, however quickly they moved on.

import assert from 'node:assert/strict';
import { playFor } from '../browser/clock.mjs';
import { control, headline, laptop, openTool } from '../browser/controls.mjs';
import { of, openPage, waitForEngine } from '../browser/site.mjs';
import { site, test } from '../browser/test.mjs';

/** @import { Page } from 'playwright-core' */

/** Free play on the site, just after broker 2 has been crashed. */
async function openAndCrash() {
  const { page } = await openPage(site, laptop);
  await page.goto(site.siteAddress);
  await waitForEngine(page);
  await control(page, 'Crash: broker 2').click();
  await playFor(page, 1000);
  return page;
}

/** @param {Page} page @param {string} cluster */
const showsCluster = (page, cluster) => page.getByRole('button', { name: cluster, pressed: true }).waitFor();
/** @param {Page} page */
const showsCrash = (page) => page.locator('.board [data-broker="2"][data-state=down]').waitFor();

test('Back and Forward return to the clusters that were chosen', async () => {
  const page = await openAndCrash();
  for (const cluster of ['3 racks', '3 logs']) {
    await control(page, cluster).click();
    await showsCluster(page, cluster);
    await page.waitForFunction(() => location.hash !== '');
  }
  await page.goBack();
  await showsCluster(page, '3 racks');
  await page.goBack();
  await showsCluster(page, '1 log');
  await showsCrash(page);
  for (const cluster of ['3 racks', '3 logs']) {
    await page.goForward();
    await showsCluster(page, cluster);
  }
});

test('Back returns to the run itself, which plays on if it was playing', async () => {
  const page = await openAndCrash();
  const state = () => Promise.all(['digest', 'playing'].map((name) => of(page, name)));
  const left = await state();
  await control(page, '3 logs').click();
  await showsCluster(page, '3 logs');
  await page.goBack();
  await showsCrash(page);
  assert.deepEqual(await state(), left);
  await openTool(page, 'Events');
  assert.equal(await page.locator('.branches').count(), 0, 'the run is not listed twice');
});

test('a double click on Crash crashes the broker once', async () => {
  const page = await openAndCrash();
  await control(page, 'Crash: broker 3').dblclick();
  assert.deepEqual((await of(page, 'text')).match(/(crash|start) b3/g), ['crash b3']);
});

for (const reloads of [false, true])
  test(`Play returns to the run after Check has opened another one${reloads ? ', and a reload' : ''}`, async () => {
    const page = await openAndCrash();
    await openTool(page, 'Would our settings lose a record?');
    await control(page, 'Open this run').first().click();
    await page.locator('.check').waitFor({ state: 'detached' });
    await headline(page, /./).waitFor();
    if (reloads) await page.reload();
    await page.goBack();
    await page.locator('.check').waitFor();
    await page.getByRole('link', { name: 'Play', exact: true }).click();
    await showsCluster(page, '1 log');
    await showsCrash(page);
  });
