// What a visitor who leaves the tour needs to have in sight. playground/interruptions.test.ts has the clock's rules.

import assert from 'node:assert/strict';
import { playFor } from '../browser/clock.mjs';
import { of, openPage, waitForEngine } from '../browser/site.mjs';
import { site, test } from '../browser/test.mjs';
import { followTry } from '../browser/tour.mjs';
import { isInViewport } from '../browser/visibility.mjs';

async function afterFirstLoss(options) {
  const { page } = await openPage(site, { ...options, driven: true, reducedMotion: 'reduce' });
  await page.goto(site.address);
  await waitForEngine(page);
  await followTry(page.locator('highwater-playground'), 3);
  return { page, button: (name) => page.getByRole('button', { name, exact: true }) };
}

test('on a small laptop: the lesson, the focus on Play on, tooltips, and the stage beside the dock', async () => {
  const { page, button } = await afterFirstLoss({ viewport: { width: 1366, height: 650 } });
  assert.ok(await page.locator('.header .map-button').isVisible());
  const main = await button(/^Try/).elementHandle();
  await main.press('Enter');
  await playFor(page, 300);
  await page.locator('highwater-playground').evaluate((element) => element.pause());
  assert.deepEqual(await main.evaluate((one) => [one.textContent, one.matches(':focus')]), ['Play on', true]);
  await main.press('Enter');

  const { x, y } = await page.locator('.st-tally').getByText('lost').boundingBox();
  await button('Share').click();
  await page.locator('dialog.share').waitFor();
  await page.mouse.move(x + 4, y + 4);
  await page.keyboard.press('Escape');
  await button('Pause').waitFor();
  await page.locator('.st-stage:hover').waitFor();
  assert.equal(await page.locator('.hw-tip:visible').count(), 0);
  await page.mouse.move(x + 6, y + 4);
  await page.locator('.hw-tip:visible').waitFor();

  const { width } = await page.locator('.st-row').first().boundingBox();
  await button('Inspect').click();
  while ((await page.locator('.st-row').first().boundingBox()).width === width) await playFor(page, 100);
  assert.equal(await page.locator('.st-stage').getAttribute('data-format'), 'wide');
});

test('on a phone: What changed, the switch for unclean election, and Apply in sight', async () => {
  const { page, button } = await afterFirstLoss({ viewport: { width: 390, height: 664 }, hasTouch: true });
  assert.ok(await isInViewport(button('What changed')));

  await page.locator('.st-settings').tap();
  await page.getByRole('switch', { name: 'Unclean leader election', checked: false }).tap();
  await page.getByRole('switch', { name: 'Unclean leader election', checked: true }).waitFor();
  assert.match(await of(page, 'text'), /^config topic orders unclean\.leader\.election\.enable=true$/m);
  await button('More actions …').tap();
  await button(/^Settings/).tap();
  await page.getByText(/more topic settings/).tap();
  const field = page.getByLabel('retention.ms', { exact: true });
  await field.focus();
  await field.evaluate((input) => input.scrollIntoView({ block: 'end' }));
  await page.keyboard.type('1');
  assert.ok(await isInViewport(button('Apply')));
});
