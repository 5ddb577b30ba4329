// Serves the built page on loopback under a sub-path, and starts Chromium.

import assert from 'node:assert/strict';
import { newPage, useChromium } from './chromium.mjs';
import { driveClock } from './clock.mjs';
import { serveDist } from './server.mjs';

/** Only a test that fails waits this long; a busy machine must not. */
const PATIENCE_MS = Number(process.env.HIGHWATER_PATIENCE_MS ?? 90_000);

/** Serves dist and opens a browser; `close` ends both. */
export async function openSite() {
  const server = await serveDist();
  const { browser, release } = await useChromium();
  /** @type {import('playwright-core').Page[]} */
  const pages = [];
  const { address } = server;
  return {
    address,
    firstStory: `${address}?story=the_life_of_a_batch`,
    browser,
    /** @param {import('playwright-core').BrowserContextOptions} options */
    async newPage(options) {
      const page = await newPage(browser, address, options);
      pages.push(page);
      return page;
    },
    async close() {
      await Promise.all(pages.map((page) => page.close()));
      await release();
      server.close();
    },
  };
}

/**
 * A page, and the list of its console errors and failed requests. The options are Playwright's; with `driven`, animations move
 * only by `playFor` and `playUntil`. `prepare` is called before anything is loaded.
 * @param {Pick<import('playwright-core').Browser, 'newPage'>} site
 * @param {{ prepare?: (page: import('playwright-core').Page) => Promise<unknown> } & Record<string, unknown>} [options]
 */
export async function openPage(site, { driven = false, prepare, ...options } = {}) {
  const page = await site.newPage(options);
  page.setDefaultTimeout(PATIENCE_MS);
  if (driven) await driveClock(page);
  await prepare?.(page);
  const problems = [];
  page.on('pageerror', (error) => problems.push(String(error)));
  page.on('console', (message) => message.type() === 'error' && problems.push(message.text()));
  page.on('requestfailed', (request) => problems.push(`${request.url()} failed`));
  return { page, problems };
}

/** Opens an embedding page with this body and records the files that it requests. */
export async function openEmbed(site, body, { policy, ...options } = {}) {
  const { page, problems } = await openPage(site, options);
  const asked = [];
  page.on('request', (request) => asked.push(new URL(request.url()).pathname.split('/').pop()));
  await page.route('**/embed.html*', (route) =>
    route.fulfill({
      contentType: 'text/html; charset=utf-8',
      headers: policy === undefined ? {} : { 'content-security-policy': policy },
      body: `<!doctype html><html lang="en"><title>Embed</title><link rel="icon" href="data:," /><script type="module" src="highwater-playground.js"></script>${body}</html>`,
    }),
  );
  await page.goto(`${site.address}embed.html`);
  return { page, problems, asked };
}

/** The page with its first story, ready to be played; everything in `work` must pass without an error in the console. */
export async function withPage(site, options, work) {
  const { page, problems } = await openPage(site, options);
  try {
    await page.goto(site.firstStory);
    await shown(page);
    await work(page);
    assert.deepEqual(problems, []);
  } finally {
    await page.close();
  }
}

/** Reads a property of the page's element. */
export function of(page, what) {
  return page.evaluate((what) => document.querySelector('highwater-playground')[what], what);
}

/** Waits until the element shows a story that can be played. */
export function shown(page, nth = 0) {
  return page.locator('highwater-playground .time-bar').nth(nth).waitFor();
}

/** Waits until the engine has taken over from the reel. */
export function waitForEngine(page, nth = 0) {
  return page.waitForFunction(
    (nth) => document.querySelectorAll('highwater-playground')[nth].digest !== undefined,
    nth,
  );
}
