// @ts-check
// The tests' Chromium, and contexts whose pages start quickly.
//
// A page in a new context starts a renderer process, which then compiles the page's scripts and Playwright's. Pages of
// one context share a renderer while any of them is open (`--process-per-site`), so an idle page keeps one ready. That
// page also holds the WebAssembly modules, so that the functions compiled for one test are there for the next.

import { chromium } from 'playwright-core';
import { testLaunchOptions } from '../../../tools/run/browser.mjs';

/** @import { Browser, BrowserContextOptions, Page, ViewportSize } from 'playwright-core' */

const DEFAULT_VIEWPORT = { width: 1366, height: 650 };
/**
 * Each engine reserves 8 GB of its renderer's address space, which has room for little more than a hundred, and closed
 * pages can be slow to give theirs back. So a warm context is replaced once it has loaded this many documents.
 */
const MAX_DOCUMENTS = 40;

/** @param {import('../../../tools/run/browser.mjs').Chromium} [programs] By default the set-up's choice. */
export function launchChromium(programs) {
  const launch = () => chromium.launch(testLaunchOptions(programs));
  // On a busy machine Chromium can crash while it starts, before any page exists.
  return launch().catch(launch);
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
 * @returns {Promise<Page>}
 */
export async function newPage(browser, address, options) {
  const { viewport = DEFAULT_VIEWPORT, colorScheme = 'light', reducedMotion = 'no-preference', ...others } = options;
  const { hasTouch = false, permissions, ...contextOptions } = others;
  if (Object.keys(contextOptions).length > 0) return browser.newPage({ ...options, viewport });
  const contexts = warmContexts.get(browser) ?? [];
  const starting = contexts[Number(hasTouch)] ?? warmContext(browser, address, hasTouch);
  contexts[Number(hasTouch)] = starting;
  warmContexts.set(browser, contexts);
  const warm = await starting;
  if (warm.isTaken) return browser.newPage({ ...options, viewport });

  warm.isTaken = true;
  if (warm.documents >= MAX_DOCUMENTS || (await hasFakeClock(warm.idle))) {
    delete contexts[Number(hasTouch)];
    await warm.context.close();
    return newPage(browser, address, options);
  }
  const { context, idle } = warm;
  const popups = context.pages().filter((page) => page !== idle);
  await Promise.all([
    idle.evaluate(() => localStorage.clear()),
    context.clearPermissions(),
    ...popups.map((page) => page.close()),
  ]);
  if (permissions) await context.grantPermissions(permissions);
  const page = await context.newPage();
  page.once('close', () => Object.assign(warm, { isTaken: false }));
  await Promise.all([viewport && setViewport(page, viewport), page.emulateMedia({ colorScheme, reducedMotion })]);
  return page;
}

/**
 * `page.clock` belongs to the whole context, and can't be removed. It would change the timers of later tests, and hide
 * their `performance` entries, by which the page knows a reload.
 * @param {Page} idle
 */
const hasFakeClock = (idle) => idle.evaluate(() => setTimeout !== Reflect.get(globalThis, 'realSetTimeout'));

/**
 * Like `page.setViewportSize`, but Chromium then rasterises only one pixel of each frame. Layout, hit testing and
 * screenshots have the whole viewport.
 * @param {Page} page
 * @param {ViewportSize} viewport
 */
export async function setViewport(page, viewport) {
  const [session] = await Promise.all([page.context().newCDPSession(page), page.setViewportSize(viewport)]);
  // The command is deprecated. Without it the tests are only slower.
  await session.send('Emulation.setVisibleSize', { width: 1, height: 1 }).catch(() => {});
}

/** @param {Browser} browser @param {string} address @param {boolean} hasTouch */
async function warmContext(browser, address, hasTouch) {
  // Most pages have this size, and need not be resized.
  const viewport = hasTouch ? { width: 390, height: 664 } : DEFAULT_VIEWPORT;
  const context = await browser.newContext({ hasTouch, viewport });
  const idle = await context.newPage();
  await idle.route('**/idle.html', (route) => route.fulfill({ contentType: 'text/html', body: '<!doctype html>' }));
  await idle.goto(`${address}idle.html`);
  await idle.evaluate(async () => {
    const files = ['wasm', 'planner.wasm', 'loss.wasm'].map((ending) => `highwater-playground.${ending}`);
    // A build of the core has only the first.
    const modules = await Promise.allSettled(files.map((file) => WebAssembly.compileStreaming(fetch(file))));
    Object.assign(globalThis, { modules, realSetTimeout: setTimeout });
  });
  const warm = { context, idle, isTaken: false, documents: 0 };
  const count = () => {
    warm.documents += 1;
  };
  context.on('page', (page) => page.on('domcontentloaded', count).on('frameattached', count));
  return warm;
}
