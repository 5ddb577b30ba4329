// @ts-check
// A build in headless Chromium at 1366 × 650. What is measured there uses only what every release of the page has.

import { chromium } from 'playwright-core';
import { launchOptions } from '../../run/browser.mjs';
import { serveBuilt } from './served.mjs';

/** @import { Browser, Locator, Page } from 'playwright-core' */
/** @import { Build } from '../../budget.mjs' */
/**
 * @typedef {HTMLElement & {
 *   shadowRoot: ShadowRoot, digest?: string, play(): void, pause(): void, seek(at: string): void
 * }} Playground
 */
/**
 * @typedef {object} Site
 * @property {Browser} browser
 * @property {string} address
 * @property {(body: string) => string} hosting The address of a page with this body beside the script.
 * @property {() => Promise<Page>} newTab With an empty cache.
 */

/**
 * @template T
 * @param {Build} build
 * @param {string[]} flags Chromium's.
 * @param {(site: Site) => Promise<T>} work
 */
export async function withSite({ folder }, flags, work) {
  /** @type {Map<string, string>} */
  const pages = new Map();
  const { address, close } = await serveBuilt(folder, pages);
  const { executablePath, args } = launchOptions();
  const browser = await chromium.launch({ executablePath, args: [...args, ...flags] });
  try {
    return await work({
      browser,
      address,
      hosting(body) {
        const name = `measured-${pages.size}.html`;
        pages.set(
          `/${name}`,
          '<!doctype html><html lang="en"><title>Measured</title><link rel="icon" href="data:,">' +
            `<script type="module" src="highwater-playground.js"></script><body style="margin:0">${body}`,
        );
        return address + name;
      },
      async newTab() {
        const tab = await browser.newPage({ viewport: { width: 1366, height: 650 } });
        tab.setDefaultTimeout(120_000);
        return tab;
      },
    });
  } finally {
    await browser.close();
    close();
  }
}

/** @param {string} story */
export const element = (story, attributes = '') =>
  `<highwater-playground ${attributes} style="display:block;height:100vh"><script type="text/x-highwater">` +
  `${story}</script></highwater-playground>`;

/**
 * Waits until the engine runs in an element, and returns the page's clock then.
 * @param {Page} tab
 */
export async function engineReady(tab, nth = 0) {
  const time = await tab.waitForFunction(
    (nth) =>
      /** @type {Playground | undefined} */ (document.querySelectorAll('highwater-playground')[nth])?.digest &&
      performance.now(),
    nth,
    { polling: 20 },
  );
  return Number(await time.jsonValue());
}

/**
 * Presses a button, and returns the ms until each of the texts has been painted within `selector`. The page takes the
 * times, because the driver's click and polling can last longer than what is measured.
 * @param {Locator} button
 * @param {string} selector
 * @param {string[]} texts
 */
export const timeToText = (button, selector, texts) =>
  button.evaluate(
    async (/** @type {HTMLElement} */ button, { selector, texts }) => {
      const root = /** @type {ShadowRoot} */ (button.getRootNode());
      const start = performance.now();
      button.click();
      const timeOf = async (/** @type {string} */ text) => {
        do {
          if (performance.now() - start > 60_000) throw new Error(`${selector} never said "${text}"`);
          await new Promise(requestAnimationFrame);
        } while (!root.querySelector(selector)?.textContent?.includes(text));
        await new Promise((resolve) => setTimeout(resolve));
        return performance.now() - start;
      };
      return Promise.all(texts.map(timeOf));
    },
    { selector, texts },
  );

/**
 * Opens or closes the side panels and the time lanes. A build without that button always shows them.
 * @param {Page} tab
 */
export async function toggleDetails(tab) {
  for (const button of await tab.locator('.details-button').all()) await button.click();
  // Since the lanes have a button of their own, it comes with the panels.
  const lanes = tab.getByRole('button', { name: 'Lanes', exact: true, pressed: false });
  for (const button of await lanes.all()) await button.click();
}

/**
 * Returns a function that reads the processor time which all of the browser's processes have used, in seconds.
 * @param {Site} site
 */
export async function browserClock({ browser }) {
  const session = await browser.newBrowserCDPSession();
  return async () => {
    const { processInfo } = await session.send('SystemInfo.getProcessInfo');
    return processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0);
  };
}

/**
 * The processor time in ms of each trace event of this name on the page's thread during `work`.
 * @param {Site} site
 * @param {Page} tab
 * @param {string[]} categories
 * @param {string} event
 * @param {() => Promise<unknown>} work
 */
export async function traced({ browser }, tab, categories, event, work) {
  await browser.startTracing(tab, { categories });
  await work();
  /** @type {{ name: string, tid: number, tdur?: number, args?: { name?: string } }[]} */
  const events = JSON.parse((await browser.stopTracing()).toString()).traceEvents;
  const threads = events.filter(({ args }) => args?.name === 'CrRendererMain').map(({ tid }) => tid);
  const times = events.flatMap(({ name, tid, tdur }) =>
    name === event && threads.includes(tid) && tdur ? [tdur / 1000] : [],
  );
  if (times.length === 0) throw new Error(`Chromium's trace has no event ${event}`);
  return times;
}
