// @ts-check
// Processor time of the page's thread for a frame while 32 brokers play, drawn in software.

import { quantile } from './report.mjs';
import { element, toggleDetails, traced, withSite } from './site.mjs';
import { busyCluster } from './stories.mjs';

const PLAY_MS = 2_500;
/** Model time runs at a thousandth: several steps a frame, and messages are seen to travel. */
const PACE = 'steady 0.001';

const loads = [
  { name: '32 partitions', story: busyCluster(1, 32), target: '≤ 16 ms' },
  { name: '32 partitions, one picked', story: busyCluster(1, 32), target: '≤ 16 ms', picksOne: true },
  { name: '10 partitions', story: busyCluster(1, 10), isForGrowth: true },
  { name: '100 partitions', story: busyCluster(1, 100), isForGrowth: true, grown: true },
  { name: '1,000 partitions', story: busyCluster(4, 250), isForGrowth: true, grown: true },
];

/** @param {import('../../budget.mjs').Build} build */
export const figures = (build) =>
  withSite(build, [], async (site) => {
    const all = [];
    for (const { name, story, picksOne = false, isForGrowth, ...rest } of loads) {
      if (isForGrowth && !build.allSizes) continue;
      const value = quantile(await frameTimes(site, story, picksOne), 0.95);
      all.push({ what: `frame p95, 32 brokers × ${name}`, value, unit: 'ms', ...rest });
    }
    return all;
  });

/** @param {import('./site.mjs').Site} site @param {string} story @param {boolean} picksOne */
export async function playingTab(site, story, picksOne) {
  const tab = await site.newTab();
  await tab.goto(site.hosting(element(story, 'at="5ms"')));
  await tab.locator('.st-tile').first().waitFor();
  await toggleDetails(tab);
  await tab.locator('.time-bar select').selectOption(PACE);
  await toggleDetails(tab);
  if (picksOne) {
    await tab.locator('.st-tile').nth(5).click();
    await tab.locator('.st-panel').first().waitFor();
  }
  await tab.locator('.time-bar button[aria-label="Play"]').click();
  return tab;
}

/** @param {import('./site.mjs').Site} site @param {string} story @param {boolean} picksOne */
async function frameTimes(site, story, picksOne) {
  const tab = await playingTab(site, story, picksOne);
  await tab.waitForTimeout(500);
  const times = await traced(site, tab, ['cc'], 'ProxyMain::BeginMainFrame', () => tab.waitForTimeout(PLAY_MS));
  await tab.close();
  return times;
}
