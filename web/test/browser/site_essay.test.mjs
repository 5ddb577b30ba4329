// @ts-check
// The essay as built: its figures in each language, and what it shows without scripts and in print.

import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { loadAxe } from './accessibility.mjs';
import { openPage, openSite } from './site.mjs';

const site = await openSite();
after(() => site.close());

const FIGURES = 22;
const SWEEPS = 3;
const laptop = { width: 1366, height: 768 };
const phone = { width: 390, height: 844 };

/** Runs in the page: loads every figure, and describes it. */
async function loadFigures() {
  const all = [...document.querySelectorAll('highwater-playground')];
  await customElements.whenDefined('highwater-playground');
  for (const element of all) element.pause();
  while (all.some(({ position }) => position === undefined)) await new Promise((resolve) => setTimeout(resolve, 50));
  return all.map((element) => {
    const inputs = [...(element.shadowRoot?.querySelectorAll('input, button, a') ?? [])];
    const controls = new Set(inputs.map((input) => input.getAttribute('name') ?? input));
    return { name: element.parentElement?.id, height: element.offsetHeight, controls: controls.size };
  });
}

for (const [path, viewport, colorScheme] of /** @type {const} */ ([
  ['learn/', laptop, 'light'],
  ['learn/', phone, 'dark'],
  ['es/learn/', phone, 'light'],
  ['zh/learn/', phone, 'light'],
])) {
  test(`${path} at ${viewport.width} px: every figure is within its limits, and needs no engine`, async () => {
    const { page, problems } = await openPage(site, { viewport, colorScheme });
    page.on('request', (request) => request.url().includes('.wasm') && problems.push(request.url()));
    await page.goto(site.siteAddress + path);
    const figures = await page.evaluate(loadFigures);
    const sweeps = figures.filter(({ controls }) => controls === 2);
    assert.deepEqual([figures.length, sweeps.length], [FIGURES, SWEEPS]);
    const tooLarge = figures.filter(({ height, controls }) => controls > 2 || height > (controls === 2 ? 480 : 400));
    assert.deepEqual(tooLarge, []);
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), viewport.width);
    if (path === 'learn/') {
      await loadAxe(page);
      const { violations } = await page.evaluate(() => {
        // The later chapters are made like the second, which has a sweep.
        for (const later of document.querySelectorAll('h2:nth-of-type(3) ~ :not(.scrolls)')) later.remove();
        return globalThis.axe.run({ resultTypes: ['violations'] });
      });
      assert.deepEqual(
        violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html}`),
        [],
      );
    }
    assert.deepEqual(problems, []);
    await page.close();
  });
}

test('without scripts, and in print, each figure is a still picture with all its captions', async () => {
  for (const javaScriptEnabled of [false, true]) {
    const { page } = await openPage(site, { javaScriptEnabled, viewport: laptop });
    await page.goto(`${site.siteAddress}learn/`);
    if (javaScriptEnabled) {
      await page.getByRole('slider').first().waitFor();
      await page.emulateMedia({ media: 'print' });
    }
    assert.equal(await page.locator('figure .still svg:visible').count(), FIGURES);
    assert.equal(await page.getByRole('slider').count(), 0);
    assert.equal(await page.locator('#figure-one-log .captions li:visible').count(), 3);
    // An SVG shape whose colour names an unknown custom property is black.
    const unknownColours = await page.evaluate(() => {
      const names = new Set(document.body.innerHTML.match(/(?<=var\()--[\w-]+/g));
      return [...names].filter((name) => getComputedStyle(document.body).getPropertyValue(name) === '');
    });
    assert.deepEqual(unknownColours, []);
    assert.ok(await page.locator('#figure-leader-dies svg:visible').getByText('acks=all').isVisible());
    await page.close();
  }
});
