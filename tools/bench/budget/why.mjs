// @ts-check
// Why in 3 racks, with steady sending and two crashed brokers: the wall-clock time to the cause and to the fix, and the
// frames in the meantime, drawn in software.

import { threeRacks } from './running.mjs';
import { timeToText, withSite } from './site.mjs';

const WATCH_MS = 3_000;

/** @param {import('../../budget.mjs').Build} build */
export const figures = (build) =>
  withSite(build, [], async (site) => {
    const tab = await threeRacks(site);
    await tab.waitForTimeout(4_000);
    for (const broker of [1, 3]) await tab.getByRole('button', { name: `Crash: broker ${broker}` }).click();
    const link = tab.locator('.st-client[data-kind=producer] .st-why').first();
    await link.waitFor({ state: 'attached' });
    const [gaps, [cause = Number.NaN, fix = Number.NaN]] = await Promise.all([
      tab.evaluate(frameGaps, WATCH_MS),
      timeToText(link, '.why-summary', ['broker', 'Try:']),
    ]);
    return [
      { what: 'the cause', value: cause, unit: 'ms' },
      { what: 'the fix', value: fix, unit: 'ms', target: '≤ 1,000 ms' },
      { what: 'time between frames, mean', value: gaps.reduce((sum, gap) => sum + gap) / gaps.length, unit: 'ms' },
      { what: '  the longest', value: Math.max(...gaps), unit: 'ms' },
    ];
  });

/** Runs in the page. @param {number} durationMs */
async function frameGaps(durationMs) {
  const gaps = [];
  const start = await new Promise(requestAnimationFrame);
  for (let last = start; last - start < durationMs;) {
    const now = await new Promise(requestAnimationFrame);
    gaps.push(now - last);
    last = now;
  }
  return gaps;
}
