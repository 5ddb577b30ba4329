// @ts-check
// A reader's visit to a built site.

import assert from 'node:assert/strict';
import { chromium } from 'playwright-core';
import { afterAll } from 'vitest';
import { launchOptions } from '../../../tools/run/browser.mjs';
import { openPage } from '../browser/site.mjs';
import { followTry } from '../browser/tour.mjs';
import { serve } from './serve.mjs';

/** @import { Locator, Page } from 'playwright-core' */
/** @import { HighwaterPlayground } from '../../package/highwater-playground' */

/**
 * The first visit starts it, so that a file's other tests also run on a machine without a browser.
 * @type {import('playwright-core').Browser | undefined}
 */
let browser;
afterAll(() => browser?.close());

/**
 * Serves a folder and opens a page for the work. Console errors and requests that fail or would leave the machine are
 * problems, unless they match `tolerated`.
 * @template Result
 * @param {string} folder
 * @param {Parameters<typeof serve>[1] & { tolerated?: RegExp | undefined }} options
 * @param {(page: Page, address: string) => Promise<Result>} work
 */
export async function visit(folder, options, work) {
  browser ??= await chromium.launch(launchOptions());
  const server = await serve(folder, options);
  /** @type {{ page: Page, problems: string[] }} */
  const { page, problems } = await openPage(browser);
  await page.setViewportSize({ width: 1300, height: 900 });
  await page.context().route(
    ({ protocol, hostname }) => protocol !== 'file:' && hostname !== '127.0.0.1',
    (route) => route.abort(),
  );
  page.on(
    'response',
    (response) => response.status() >= 400 && problems.push(`${response.status()} ${response.url()}`),
  );
  try {
    const result = await work(page, server.address);
    // The console's line about a missing file has no address; the line added above has.
    assert.deepEqual(
      problems.filter((one) => !one.includes('status of 404') && !options.tolerated?.test(one)),
      [],
    );
    return result;
  } finally {
    await page.close();
    server.close();
  }
}

/** @param {Locator} element */
export async function looksAt(element) {
  await element.evaluate((node) => node.scrollIntoView({ behavior: 'instant', block: 'center' }));
  await element.locator('.time-bar').waitFor();
  return element.evaluate((/** @type {HighwaterPlayground} */ { position = 0, text = '' }) => ({ position, text }));
}

/**
 * Follows *Try* to the first loss, in an embed that keeps its height. The page needs a driven clock.
 * @param {Locator} element
 */
export async function losesARecord(element) {
  await looksAt(element);
  const { headlines, layouts } = await followTry(element, 3);
  assert.match(headlines.at(-1) ?? '', /\blost\b/);
  assert.equal(layouts.length, 1, JSON.stringify(layouts));
}

/**
 * Plays one step forwards and back, and returns the story's text.
 * @param {Locator} element
 */
export async function playsAStep(element) {
  const { position, text } = await looksAt(element);
  /** @param {string} name */
  const press = (name) => element.getByRole('button', { name, exact: true }).click();
  await press('Inspect');
  await press('Step');
  await element
    .page()
    .waitForFunction(
      ([node, next]) => /** @type {HighwaterPlayground} */ (node).position === next,
      [await element.elementHandle(), position + 1],
    );
  await press('Step back');
  assert.equal((await looksAt(element)).position, position);
  return text;
}
