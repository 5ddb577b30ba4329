// @ts-check
// Processor time of the whole browser while free play is open and nobody acts, drawn in software.

import { browserClock, engineReady, withSite } from './site.mjs';

/** Until the downloads and the engine's warm-up are over. */
const SETTLE_MS = 4_000;
/** About one round of idle fetches in slow motion. */
const WATCH_MS = 9_000;
/** With the two times above, this is past the 20 s after which the page counts as left alone. */
const BETWEEN_MS = 8_000;

/** @param {import('../../budget.mjs').Build} build */
export const figures = (build) =>
  withSite(build, [], async (site) => {
    const tab = await site.newTab();
    await tab.goto(site.address);
    await engineReady(tab);
    await tab.waitForTimeout(SETTLE_MS);
    const seconds = await browserClock(site);
    const percentUsed = async () => {
      const before = await seconds();
      const began = performance.now();
      await tab.waitForTimeout(WATCH_MS);
      return (100_000 * ((await seconds()) - before)) / (performance.now() - began);
    };
    const atFirst = await percentUsed();
    await tab.waitForTimeout(BETWEEN_MS);
    const unit = '% of a core';
    return [
      { what: 'free play, nobody acts', value: atFirst, unit },
      { what: '  after 20 s without input', value: await percentUsed(), unit, target: '≤ 5 %' },
    ];
  });
