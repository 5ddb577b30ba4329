// @ts-check
// What axe finds on a page.

import { createRequire } from 'node:module';

/** @import { Page } from 'playwright-core' */

const axe = createRequire(import.meta.url).resolve('axe-core/axe.min.js');

/** Defines `axe` in the page, unless it is there. @param {Page} page */
export async function loadAxe(page) {
  if (!(await page.evaluate(() => 'axe' in globalThis))) await page.addScriptTag({ path: axe });
}

/**
 * Serious and critical violations, one after the other; empty when there are none.
 * @param {Page} page
 */
export async function seriousViolations(page) {
  await loadAxe(page);
  const { violations } = await page.evaluate(() => globalThis.axe.run({ resultTypes: ['violations'] }));
  return violations
    .filter(({ impact }) => impact === 'serious' || impact === 'critical')
    .flatMap(({ id, nodes }) => nodes.map(({ html, failureSummary }) => `${id}: ${html}\n${failureSummary}`))
    .join('\n');
}
