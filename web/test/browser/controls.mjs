// @ts-check
// The controls of the page, used as a person uses them.

import { playFor, playUntil } from './clock.mjs';
import { of, waitForEngine, withBorrowedPage } from './site.mjs';

/** @import { Locator, Page } from 'playwright-core' */

/** What the browser leaves the page on a screen of 1366 × 768, and on an iPhone 14. */
export const laptop = { viewport: { width: 1366, height: 650 }, reducedMotion: 'reduce', driven: true };
export const phone = { ...laptop, viewport: { width: 390, height: 664 }, hasTouch: true };

/**
 * @param {Page | Locator} within
 * @param {string | RegExp} name
 */
export const control = (within, name) => within.getByRole('button', { name, exact: true });
/** @param {Page} page */
export const slider = (page) => page.getByLabel('Position in the run');
/** @param {Page | Locator} within */
export const menu = (within) => within.locator('dialog.menu');
/**
 * @param {Page | Locator} within
 * @param {string | RegExp} name
 */
export const entry = (within, name) => menu(within).getByRole('button', { name });
/**
 * The name of a broker on the stage, which opens its menu.
 * @param {Page | Locator} within
 * @param {number} id
 */
export const broker = (within, id) => within.locator(`[data-broker="${id}"] .st-who`);
/** @param {Page} page */
export const editor = (page) => page.getByRole('textbox', { name: 'Story text' });
/**
 * @param {Page} page
 * @param {string | RegExp} words
 */
export const headline = (page, words) => page.locator('#headline').getByText(words);

/** The entries of the dock's tab Change. */
const CHANGES = ['Cluster', 'Settings', 'What if …?', 'Would our settings lose a record?'];

/**
 * Opens the Inspect dock, unless it is open.
 * @param {Page | Locator} within
 */
export async function openDock(within) {
  const button = control(within, 'Inspect');
  if ((await button.getAttribute('aria-expanded')) !== 'true') await button.click();
}

/**
 * Opens a tab of the dock, or presses an entry of its tab Change.
 * @param {Page | Locator} within
 * @param {string} name
 */
export async function openTool(within, name) {
  await openDock(within);
  await openTab(within, CHANGES.includes(name) ? 'Change' : name);
  if (CHANGES.includes(name)) await control(within.locator('.side'), name).click();
}

/**
 * Does `work` in a tab of the dock, and then leaves the dock as it was.
 * @param {Page | Locator} within
 * @param {string} name
 * @param {() => Promise<unknown>} work
 */
export async function visitTab(within, name, work) {
  const wasOpen = (await control(within, 'Inspect').getAttribute('aria-expanded')) === 'true';
  const previous = wasOpen ? await within.locator('.side [aria-selected=true]').textContent() : null;
  await openTool(within, name);
  await work();
  if (previous === null) await control(within, 'Close Inspect').click();
  else await openTab(within, previous);
}

/**
 * Switches a layer of the stage on or off, by default the internals.
 * @param {Page | Locator} within
 * @param {string} [label]
 */
export const toggleLayer = (within, label = 'internals, even after') =>
  visitTab(within, 'Internals', () => within.locator('.layers').getByLabel(label).click());

/**
 * Shows the dock, the lanes and all controls of time.
 * @param {Page | Locator} within
 */
export async function openDetails(within) {
  await openDock(within);
  await within.locator('.side').waitFor();
  const lanes = control(within, 'Lanes');
  if ((await lanes.getAttribute('aria-pressed')) !== 'true') await lanes.click();
}

/**
 * Opens a tab of the dock, which has to be open.
 * @param {Page | Locator} within
 * @param {string} name
 */
export const openTab = (within, name) => within.getByRole('tab', { name, exact: true }).click();

/**
 * Sends a record from the produce form.
 * @param {Page | Locator} within
 * @param {string} [key]
 */
export async function sendFromForm(within, key) {
  await openTab(within, 'Produce');
  if (key !== undefined) await within.locator('[name=key]').fill(key);
  await control(within, 'Send').click();
}

/**
 * Opens a fold of the open menu.
 * @param {Page | Locator} within
 * @param {string} [name]
 */
export const unfold = (within, name = 'More actions') => menu(within).locator('summary').getByText(name).click();

/**
 * The first story in a borrowed page, with the engine loaded and the details open.
 * @param {Awaited<ReturnType<typeof import('./site.mjs').openSite>>} site
 * @param {object} options
 * @param {(page: Page) => Promise<void>} work
 */
export function withDetails(site, options, work) {
  return withBorrowedPage(site, options, site.firstStory, async (/** @type {Page} */ page) => {
    await openDetails(page);
    await work(page);
  });
}

/**
 * Crashes a broker by its menu. The run then plays on.
 * @param {Page | Locator} within
 * @param {number} id
 */
export async function crashBroker(within, id) {
  await broker(within, id).click();
  await entry(within, /^Crash/).click();
  await menu(within).waitFor({ state: 'hidden' });
}

/**
 * @param {Page} page
 * @param {string} name
 */
export async function chooseStory(page, name) {
  await control(page, 'Stories').click();
  await page.locator(`[data-story="${name}"]`).click();
  await page.waitForURL(({ searchParams }) => searchParams.get('story') === name);
}

/**
 * Types a story into the editor and runs it.
 * @param {Page} page
 * @param {string} text
 */
export function runText(page, text) {
  return visitTab(page, 'Story text', async () => {
    await editor(page).fill(text);
    await control(page, 'Run it').click();
    await page.getByText('This story is now on the stage.').waitFor();
  });
}

/**
 * Plays until the event log has a line with these words.
 * @param {Page} page
 * @param {string | RegExp} words
 */
export async function playUntilLogged(page, words) {
  await waitForEngine(page);
  await playUntil(page, page.locator('.log').getByText(words).filter({ visible: true }));
}

/**
 * Plays until playing stops by itself.
 * @param {Page} page
 */
export function playToRest(page) {
  return playUntil(page, async () => {
    // Time that passes after the stop changes nothing, so long strides are safe.
    await playFor(page, 10_000);
    return (await of(page, 'playing')) === undefined;
  });
}
