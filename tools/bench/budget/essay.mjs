// @ts-check
// The essay: how soon its text and first picture show on a slow connection, and what dragging all its figures costs.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { MEMORY_FLAGS, watchMemory } from './page_memory.mjs';
import { quantile } from './report.mjs';
import { traced, withSite } from './site.mjs';
import { useSlowLine } from './start.mjs';

/** @import { Page } from 'playwright-core' */
/** @import { Site } from './site.mjs' */

const DRAG_STEPS = 40;

/** @param {import('../../budget.mjs').Build} build */
export async function figures(build) {
  if (!existsSync(join(build.folder, 'dist/learn'))) return [];
  return withSite(build, MEMORY_FLAGS, async (site) => {
    // This comes first because it also has the server compress the files.
    const { frames, megabytes, engines } = await dragEveryFigure(site);
    const { still, live } = await loadSlowly(site);
    return [
      { what: 'text and first picture, 4× CPU, 1.6 Mbit/s', value: still, unit: 'ms', target: '≤ 1,000 ms' },
      { what: 'first figure responds, 4× CPU, 1.6 Mbit/s', value: live, unit: 'ms' },
      { what: 'frame p95 while dragging', value: quantile(frames, 0.95), unit: 'ms', target: '≤ 16 ms' },
      { what: 'longest frame while dragging', value: Math.max(...frames), unit: 'ms' },
      { what: 'memory with every figure played', value: megabytes, unit: 'MB', target: '< 100 MB' },
      { what: 'engines fetched', value: engines, unit: '', target: '0' },
    ];
  });
}

/** Runs in the page. The parser has passed the first still once it has reached what follows its figure. */
function markPaints() {
  const awaitStill = () => {
    if (document.querySelector('figure + *')) setTimeout(() => performance.mark('still'));
    else requestAnimationFrame(awaitStill);
  };
  requestAnimationFrame(awaitStill);
  addEventListener('highwater-ready', () => performance.mark('live'), { capture: true, once: true });
}

/** @param {Site} site */
async function loadSlowly(site) {
  const tab = await site.newTab();
  await useSlowLine(tab);
  await tab.addInitScript(markPaints);
  await tab.goto(`${site.address}learn/`, { waitUntil: 'commit' });
  await tab.waitForFunction(() => performance.getEntriesByType('mark').length === 2, null, { polling: 100 });
  const [still = 0, live = 0] = await tab.evaluate(() =>
    ['still', 'live'].map((name) => performance.getEntriesByName(name)[0]?.startTime),
  );
  await tab.close();
  return { still, live };
}

/** @param {Site} site */
async function dragEveryFigure(site) {
  const tab = await site.newTab();
  let engines = 0;
  tab.on('request', (request) => {
    if (request.url().includes('playground.wasm')) engines += 1;
  });
  const megabytesInUse = await watchMemory(tab);
  await tab.goto(`${site.address}learn/`);
  const all = await tab.locator('highwater-playground').all();
  for (const figure of all) {
    await figure.scrollIntoViewIfNeeded();
    await figure.locator('.figure-controls > *').first().waitFor({ state: 'attached' });
  }
  const frames = await traced(site, tab, ['cc'], 'ProxyMain::BeginMainFrame', async () => {
    for (const slider of await tab.getByRole('slider').all()) await drag(tab, slider);
  });
  const megabytes = await megabytesInUse();
  await tab.close();
  return { frames, engines, megabytes };
}

/** @param {Page} tab @param {import('playwright-core').Locator} slider */
async function drag(tab, slider) {
  await slider.scrollIntoViewIfNeeded();
  const { x = 0, y = 0, width = 0, height = 0 } = (await slider.boundingBox()) ?? {};
  await tab.mouse.move(x + 2, y + height / 2);
  await tab.mouse.down();
  await tab.mouse.move(x + width - 2, y + height / 2, { steps: DRAG_STEPS });
  await tab.mouse.up();
}
