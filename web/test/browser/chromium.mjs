// @ts-check
// One Chromium for all test files of a process, and a context whose pages start quickly.
//
// A page in a new context starts a renderer process, which then compiles the page's scripts and Playwright's. Pages of one
// context share a renderer while any of them is open (`--process-per-site`), so an idle page keeps one ready.

import { chromium } from 'playwright-core';
import { testLaunchOptions } from '../../../tools/browser.mjs';

/** @import { Browser, BrowserContext, BrowserContextOptions, Page } from 'playwright-core' */

/** @type {Promise<Browser> | undefined} */
let launched;
let users = 0;

/** Starts Chromium unless it runs. It ends when every caller has called `release`. */
export async function useChromium() {
  users += 1;
  launched ??= chromium.launch(testLaunchOptions());
  const browser = await launched;
  return {
    browser,
    async release() {
      users -= 1;
      if (users > 0) return;
      launched = undefined;
      await browser.close();
    },
  };
}

/** @type {WeakMap<Browser, Promise<{ context: BrowserContext, idle: Page, isTaken: boolean }>>} */
const warmContexts = new WeakMap();

/**
 * A page that sees nothing of other tests. It is in the warm context if that is free and can have these options.
 * @param {Browser} browser
 * @param {string} address Of the site under test.
 * @param {BrowserContextOptions} options
 */
export async function newPage(browser, address, options) {
  const { viewport, colorScheme = 'light', reducedMotion = 'no-preference', ...contextOptions } = options;
  if (Object.keys(contextOptions).length > 0) return browser.newPage(options);
  const starting = warmContexts.get(browser) ?? warmContext(browser);
  warmContexts.set(browser, starting);
  const warm = await starting;
  if (warm.isTaken) return browser.newPage(options);

  warm.isTaken = true;
  const { context, idle } = warm;
  const idleAddress = new URL('idle.html', address).href;
  if (idle.url() !== idleAddress) await idle.goto(idleAddress);
  const popups = context.pages().filter((page) => page !== idle);
  await Promise.all([
    idle.evaluate(() => localStorage.clear()),
    context.clearPermissions(),
    ...popups.map((page) => page.close()),
  ]);
  const page = await context.newPage();
  page.once('close', () => Object.assign(warm, { isTaken: false }));
  await Promise.all([viewport && page.setViewportSize(viewport), page.emulateMedia({ colorScheme, reducedMotion })]);
  return page;
}

/** @param {Browser} browser */
async function warmContext(browser) {
  const context = await browser.newContext();
  const idle = await context.newPage();
  await idle.route('**/idle.html', (route) => route.fulfill({ contentType: 'text/html', body: '<!doctype html>' }));
  return { context, idle, isTaken: false };
}
