// @ts-check
// Processor time per second while a busy cluster plays, drawn in software: of the page's thread, and of the browser.

import { playingTab } from './frames.mjs';
import { browserClock, engineReady, withSite } from './site.mjs';
import { busyCluster } from './stories.mjs';

/** @import { Page } from 'playwright-core' */
/** @import { Site } from './site.mjs' */

/** Until the logs have become tapes, and the browser has optimised the code. */
const SETTLE_MS = 4_000;
const WATCH_MS = 5_000;

/** @param {import('../../budget.mjs').Build} build */
export const figures = (build) =>
  withSite(build, [], async (site) => [
    ...(await measure(site, 'Keep sending in 3 racks', await threeRacks(site))),
    ...(await measure(site, '32 brokers', await playingTab(site, busyCluster(1, 32), false))),
  ]);

/** @param {Site} site */
export async function threeRacks(site) {
  const tab = await site.newTab();
  await tab.goto(site.address);
  await engineReady(tab);
  await tab.getByRole('button', { name: '3 racks', exact: true }).click();
  await tab.getByRole('switch', { name: 'Keep sending' }).click();
  return tab;
}

/** @param {Site} site @param {string} name @param {Page} tab */
async function measure(site, name, tab) {
  const page = await tab.context().newCDPSession(tab);
  const browserSeconds = await browserClock(site);
  await page.send('Performance.enable');
  const secondsUsed = async () => {
    const { metrics } = await page.send('Performance.getMetrics');
    return {
      thread: metrics.find((metric) => metric.name === 'ThreadTime')?.value ?? Number.NaN,
      browser: await browserSeconds(),
      wall: performance.now() / 1000,
    };
  };
  await tab.waitForTimeout(SETTLE_MS);
  const before = await secondsUsed();
  await tab.waitForTimeout(WATCH_MS);
  const after = await secondsUsed();
  await tab.close();
  /** @param {'thread' | 'browser'} part */
  const percent = (part) => (100 * (after[part] - before[part])) / (after.wall - before.wall);
  return [
    { what: `${name}, the page's thread`, value: percent('thread'), unit: '% of a core' },
    { what: `${name}, the whole browser`, value: percent('browser'), unit: '% of a core' },
  ];
}
