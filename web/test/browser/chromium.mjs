// @ts-check
// One Chromium for all test files of a process, and contexts whose pages start quickly.
//
// A page in a new context starts a renderer process, which then compiles the page's scripts and Playwright's. Pages of one
// context share a renderer while any of them is open (`--process-per-site`), so an idle page keeps one ready.

import { chromium } from 'playwright-core';
import { testLaunchOptions } from '../../../tools/browser.mjs';

/** @import { Browser, BrowserContextOptions } from 'playwright-core' */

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

/**
 * For each browser, the context without a touch screen and the one with it.
 * @type {WeakMap<Browser, ReturnType<typeof warmContext>[]>}
 */
const warmContexts = new WeakMap();

/**
 * A page that sees nothing of other tests. It is in a warm context if that is free and can have these options.
 * @param {Browser} browser
 * @param {string} address Of the site under test.
 * @param {BrowserContextOptions} options
 */
export async function newPage(browser, address, options) {
  const { viewport, colorScheme = 'light', reducedMotion = 'no-preference', ...others } = options;
  const { hasTouch = false, permissions, ...contextOptions } = others;
  if (Object.keys(contextOptions).length > 0) return browser.newPage(options);
  const contexts = warmContexts.get(browser) ?? [];
  const starting = contexts[Number(hasTouch)] ?? warmContext(browser, hasTouch);
  contexts[Number(hasTouch)] = starting;
  warmContexts.set(browser, contexts);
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
  if (permissions) await context.grantPermissions(permissions);
  const page = await context.newPage();
  page.once('close', () => Object.assign(warm, { isTaken: false }));
  await Promise.all([viewport && page.setViewportSize(viewport), page.emulateMedia({ colorScheme, reducedMotion })]);
  return page;
}

/** @param {Browser} browser @param {boolean} hasTouch */
async function warmContext(browser, hasTouch) {
  const context = await browser.newContext({ hasTouch });
  const idle = await context.newPage();
  await idle.route('**/idle.html', (route) => route.fulfill({ contentType: 'text/html', body: '<!doctype html>' }));
  return { context, idle, isTaken: false };
}
