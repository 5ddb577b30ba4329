// @ts-check
// Free play's largest cluster after ten minutes of steady sending: a frame drawn in software, memory, and the link.

import { MEMORY_FLAGS, watchMemory } from './page_memory.mjs';
import { quantile } from './report.mjs';
import { engineReady, traced, withSite } from './site.mjs';

/** Records a second. */
const RATE = 15;
const SENDING_SECONDS = 600;
/** Long enough for the run to be extended a few times. */
const PLAY_MS = 10_000;

/** @param {import('../../budget.mjs').Build} build */
export const figures = (build) =>
  withSite(build, MEMORY_FLAGS, async (site) => {
    const tab = await site.newTab();
    const megabytesInUse = await watchMemory(tab);
    await tab.goto(site.address);
    await engineReady(tab);
    const button = (/** @type {string} */ name) => tab.getByRole('button', { name, exact: true });
    await button('3 racks').click();
    await tab.getByRole('switch', { name: 'Keep sending' }).click();
    await button('More ways to send').click();
    await button(`${RATE}`).click();
    await tab.keyboard.press('Escape');
    await tab.getByRole('heading', { name: `${RATE} records per second` }).waitFor();
    await button('Inspect').click();
    await tab.locator('.time-bar select').selectOption('steady 100');
    while (Number.parseFloat((await tab.locator('.clock').textContent()) ?? '') < SENDING_SECONDS)
      await tab.waitForTimeout(100);
    await tab.locator('.time-bar select').selectOption('event 1');
    await button('Inspect').click();
    const times = await traced(site, tab, ['cc'], 'ProxyMain::BeginMainFrame', () => tab.waitForTimeout(PLAY_MS));
    const before = await tab.evaluate(() => location.hash);
    await button('Pause').click();
    await tab.waitForFunction((before) => location.hash !== before, before);
    const link = await tab.evaluate(() => location.href);
    const what = (/** @type {string} */ figure) => `${figure}, six brokers after ten minutes of sending`;
    return [
      { what: what('frame p95'), value: quantile(times, 0.95), unit: 'ms', target: '≤ 16 ms' },
      { what: what('page and engine'), value: await megabytesInUse(), unit: 'MB', target: '≤ 100 MB' },
      { what: what('link'), value: link.length, unit: 'B', target: '≤ 2,000 B' },
    ];
  });
