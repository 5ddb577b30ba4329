// @ts-check
// How soon the page shows its first picture, and how soon the engine is ready, with an empty cache. Times are by the clock.

import { engineReady, withSite } from './site.mjs';

/** 1.6 Mbit/s with a round trip of 150 ms. */
const slowNetwork = { latency: 150, downloadThroughput: 200_000, uploadThroughput: 100_000, offline: false };

/** @param {import('../budget.mjs').Build} build */
export const figures = (build) =>
  withSite(build, [], async (site) => {
    // The first visit starts the browser's processes and has the server compress the files.
    await visit(site, false);
    const [fast, slow] = [await visit(site, false), await visit(site, true)];
    const story = await visit(site, true, '?story=the_life_of_a_batch');
    return [
      { what: 'first picture', value: fast.picture, unit: 'ms', target: '≤ 350 ms' },
      { what: 'engine ready', value: fast.engine, unit: 'ms' },
      { what: 'first picture, 4× CPU, 1.6 Mbit/s', value: slow.picture, unit: 'ms', target: '≤ 1,250 ms' },
      { what: 'engine ready, 4× CPU, 1.6 Mbit/s', value: slow.engine, unit: 'ms' },
      { what: '  in a story that prints the output of tools', value: story.engine, unit: 'ms' },
    ];
  });

/** @param {import('./site.mjs').Site} site @param {boolean} isSlow */
async function visit(site, isSlow, query = '') {
  const tab = await site.newTab();
  if (isSlow) {
    const session = await tab.context().newCDPSession(tab);
    await session.send('Network.enable');
    await session.send('Network.emulateNetworkConditions', slowNetwork);
    await session.send('Emulation.setCPUThrottlingRate', { rate: 4 });
  }
  await tab.addInitScript(() => {
    const afterPaint = () => requestAnimationFrame(() => setTimeout(() => performance.mark('picture')));
    addEventListener('highwater-ready', afterPaint, { capture: true, once: true });
  });
  await tab.goto(site.address + query, { waitUntil: 'commit' });
  const engine = await engineReady(tab);
  const painted = await tab.waitForFunction(() => performance.getEntriesByName('picture')[0]?.startTime);
  const picture = Number(await painted.jsonValue());
  await tab.close();
  return { picture, engine };
}
