// @ts-check
// The controls of the page, used as a person uses them.

import { playFor, playUntil } from './clock.mjs';
import { of, waitForEngine, withBorrowedPage } from './site.mjs';

/** @import { Locator, Page } from 'playwright-core' */

export const desktop = { viewport: { width: 1280, height: 800 }, reducedMotion: 'reduce', driven: true };
export const phone = { ...desktop, viewport: { width: 390, height: 844 }, hasTouch: true };

/**
 * @param {Page | Locator} within
 * @param {string | RegExp} name
 */
export const control = (within, name) => within.getByRole('button', { name, exact: true });
/** @param {Page} page */
export const slider = (page) => page.getByLabel('Place in the run');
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

/**
 * Presses an entry of the Tools menu.
 * @param {Page | Locator} within
 * @param {string | RegExp} name
 */
export async function openTool(within, name) {
  await control(within, 'Tools').click();
  await control(within.locator('.tools'), name).click();
}

/**
 * Shows the side panels, the lanes and all controls of time.
 * @param {Page | Locator} within
 */
export async function openDetails(within) {
  const button = control(within, 'Details');
  if ((await button.getAttribute('aria-expanded')) !== 'true') await button.click();
}

/**
 * Opens a tab of the side panel, which has to be open.
 * @param {Page | Locator} within
 * @param {'Events' | 'Why' | 'Inspector' | 'Produce'} name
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
  return withBorrowedPage(site, options, site.firstStory, async (page) => {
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
export async function runText(page, text) {
  await openTool(page, 'Story text');
  await editor(page).fill(text);
  await control(page, 'Run it').click();
  await editor(page).waitFor({ state: 'hidden' });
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
