// Serves the built page on loopback under a sub-path, and starts Chromium.

import assert from 'node:assert/strict';
import { isDeepStrictEqual } from 'node:util';
import { launchChromium, newPage, setViewport } from './chromium.mjs';
import { driveClock } from './clock.mjs';
import { useFont } from './fonts.mjs';
import { serveDist } from './server.mjs';

/** Only a test that fails waits this long; a busy machine must not. */
const PATIENCE_MS = Number(process.env.HIGHWATER_PATIENCE_MS ?? 90_000);

/**
 * Serves dist, and opens its pages in `chromium` or else in a new browser. `close` closes the browser.
 * @param {import('playwright-core').Browser} [chromium]
 */
export async function openSite(chromium) {
  const { address, siteAddress, servePage } = await serveDist();
  const browser = chromium ?? (await launchChromium());
  /** @type {Set<import('playwright-core').Page>} */
  const openPages = new Set();
  return {
    address,
    siteAddress,
    firstStory: `${address}?story=the_life_of_a_batch`,
    browser,
    servePage,
    openPages,
    /**
     * The borrowed page that was given back last.
     * @type {{ key: string, opened: Awaited<ReturnType<typeof openPage>> } | null}
     */
    spare: null,
    /** @param {import('playwright-core').BrowserContextOptions} options */
    async newPage(options) {
      // The spare page would keep the warm context taken.
      await this.closeSpare();
      const page = await newPage(browser, address, options);
      openPages.add(page);
      page.once('close', () => openPages.delete(page));
      return page;
    },
    async closeSpare() {
      await this.spare?.opened.page.close();
      this.spare = null;
    },
    close: () => browser.close(),
  };
}

/**
 * A page, and the list of its console errors and failed requests. The options are Playwright's; with `driven`,
 * animations move only by `playFor` and `playUntil`. A test that measures text names a `font` for `useFont`. `prepare`
 * is called before anything is loaded.
 * @param {{ newPage(options: object): Promise<import('playwright-core').Page> }} site
 * @param {{
 *   font?: import('./fonts.mjs').Font, prepare?: (page: import('playwright-core').Page) => Promise<unknown>
 * } & Record<string, unknown>} [options]
 */
export async function openPage(site, { driven = false, font, prepare, ...options } = {}) {
  const page = await site.newPage(options);
  page.setDefaultTimeout(PATIENCE_MS);
  if (driven) await driveClock(page);
  if (font) await useFont(page, font);
  await prepare?.(page);
  const problems = [];
  page.on('pageerror', (error) => problems.push(String(error)));
  page.on('console', (message) => message.type() === 'error' && problems.push(message.text()));
  page.on('requestfailed', (request) => {
    // Leaving or reloading a page cancels what it is still fetching, and how much that is depends on the load.
    if (request.failure()?.errorText !== 'net::ERR_ABORTED') problems.push(`${request.url()} failed`);
  });
  return { page, problems };
}

/**
 * Serves an embedding page with this body in place of the one before, and returns its address.
 * @param {string} [policy] A content security policy.
 */
export function serveEmbed(site, body, policy) {
  site.servePage(
    'embed.html',
    '<!doctype html><html lang="en"><title>Embed</title><link rel="icon" href="data:," />' +
      `<script type="module" src="highwater-playground.js"></script>${body}</html>`,
    policy === undefined ? {} : { 'content-security-policy': policy },
  );
  return `${site.address}embed.html`;
}

/** Opens an embedding page with this body and records the files that it requests. */
export async function openEmbed(site, body, { policy, ...options } = {}) {
  const { page, problems } = await openPage(site, options);
  const asked = [];
  page.on('request', (request) => asked.push(new URL(request.url()).pathname.split('/').pop()));
  await page.goto(serveEmbed(site, body, policy));
  return { page, problems, asked };
}

/**
 * The page with its first story, ready to be played; everything in `work` must pass without an error in the console.
 */
export async function withPage(site, options, work) {
  const { page, problems } = await openPage(site, options);
  await page.goto(site.firstStory);
  await shown(page);
  await work(page);
  assert.deepEqual(problems, []);
  await page.close();
}

/**
 * For tests that are not about loading: a page that shows this address. If the page that was given back last has the
 * same options, it is not loaded again but gets a new body, and so a new element. A test must therefore leave no
 * routes, listeners or replaced globals behind. `giveBack` fails if there was an error in the console.
 */
export async function borrowPage(site, options, address) {
  const { viewport, colorScheme = 'light', ...fixedOptions } = options;
  const key = JSON.stringify([new URL(address).pathname, fixedOptions]);
  const spare = site.spare?.key === key ? site.spare.opened : null;
  const opened = spare ?? (await openPage(site, options));
  const { page, problems } = opened;
  site.spare = null;
  if (spare === null) await page.goto(address);
  else {
    if (!isDeepStrictEqual(viewport, page.viewportSize())) await setViewport(page, viewport);
    await page.emulateMedia({ media: null, colorScheme });
    await page.evaluate(replaceBody, address);
  }
  const giveBack = async () => {
    await page.evaluate(emptyPage);
    await page.mouse.move(0, 0);
    site.spare = { key, opened };
    assert.deepEqual(problems.splice(0), []);
  };
  return { page, giveBack };
}

/** Runs in the page: removes the element, and what it or a test has stored or set. */
function emptyPage() {
  document.body.replaceChildren();
  document.documentElement.removeAttribute('style');
  localStorage.clear();
  sessionStorage.clear();
}

/** Runs in the page: takes the address and the body of another page, and keeps the scripts. */
async function replaceBody(address) {
  const source = new DOMParser().parseFromString(await (await fetch(address)).text(), 'text/html');
  history.replaceState(null, '', address);
  document.body = source.body;
}

/** Does `work` in a borrowed page, once the engine has taken over. */
export async function withBorrowedPage(site, options, address, work) {
  const { page, giveBack } = await borrowPage(site, options, address);
  await waitForEngine(page);
  await work(page);
  await giveBack();
}

/** Reads a property of the page's element. */
export function of(page, what) {
  return page.evaluate((what) => document.querySelector('highwater-playground')[what], what);
}

/**
 * The run's text up to its last act. Playback computes ahead from its second frame on, even while the clock stands
 * still, and a further line then says how far.
 * @param {import('playwright-core').Page} page
 * @returns {Promise<string>}
 */
export async function textToRestore(page) {
  return (await of(page, 'text')).replace(/run to \S+ steps=\d+\n$/, '');
}

/**
 * The page's own address. `page.url()` is Playwright's copy, which learns of a `history` call only some time after it.
 * @param {import('playwright-core').Page} page
 */
export async function addressOf(page) {
  return new URL(await page.evaluate(() => location.href));
}

/** Waits until the element shows a story that can be played. */
export function shown(page, nth = 0) {
  return page.locator('highwater-playground .time-bar').nth(nth).waitFor();
}

/**
 * Waits until the engine has taken over from the reel. The page doesn't report a download that fails in the background,
 * so a timeout lists the files that have arrived.
 */
export async function waitForEngine(page, nth = 0) {
  try {
    await page.waitForFunction(
      (nth) => document.querySelectorAll('highwater-playground')[nth].digest !== undefined,
      nth,
    );
  } catch (cause) {
    const files = await page.evaluate(() => performance.getEntriesByType('resource').map(({ name }) => name));
    throw new Error(`The engine has not taken over. The page has loaded:\n${files.join('\n')}`, { cause });
  }
}
