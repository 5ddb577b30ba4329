// @ts-check
// Chooses the Chromium and the chromedriver for the tests: the machine's if they work, and otherwise Chrome for
// Testing. A program that the user has named in CHROMIUM or CHROMEDRIVER is never replaced.
//
// Scripts import this file before the npm packages are installed, so it imports those only when they are needed.

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { CHOSEN_CHROMIUM, installedChromium, namedChromium } from './browser.mjs';
import { root, Stop } from './command.mjs';
import { installDebianPackages, say } from './setup.mjs';

/**
 * @import { Chromium } from './browser.mjs'
 * @typedef {'pages' | 'fonts' | 'driver'} Need To open pages with Playwright; to do so with the fonts of
 *   web/test/browser/fonts.conf; or to be started by chromedriver.
 * @typedef {{ programs: Chromium, unmet: Need[], faults: string[] }} Candidate `faults` says why needs are unmet.
 */

const DEBIAN_PACKAGES = ['chromium', 'chromium-driver', 'chromium-headless-shell', 'fonts-dejavu-core'];

const assumptions = () => import('../../web/test/browser/assumptions.mjs');

/** @param {Chromium} programs @param {Need[]} needs @returns {Promise<Candidate>} */
async function examine(programs, needs) {
  const { browserFaults, driverFault } = await assumptions();
  const { pages, fonts } = await browserFaults(programs);
  if (pages !== undefined) return { programs, unmet: needs, faults: [pages] };
  const faults = { pages, fonts, driver: needs.includes('driver') ? await driverFault(programs) : undefined };
  const unmet = needs.filter((need) => faults[need] !== undefined);
  return { programs, unmet, faults: unmet.flatMap((need) => faults[need] ?? []) };
}

/** The version of Chrome for Testing with which our Playwright was tested. @returns {string} */
function playwrightsVersion() {
  const { browsers } = JSON.parse(readFileSync(join(root, 'node_modules/playwright-core/browsers.json'), 'utf8'));
  return browsers.find((/** @type {{ name: string }} */ { name }) => name === 'chromium').browserVersion;
}

/**
 * The version to download, or null if no download can meet the needs that the machine's programs leave unmet.
 * @param {Need[]} unmet
 */
async function versionToDownload(unmet) {
  const { majorOf, versionOf } = await assumptions();
  const { browser, driver } = namedChromium();
  const pinned = playwrightsVersion();
  const fitsPinned = (/** @type {string} */ program) => majorOf(versionOf(program)) === majorOf(pinned);
  const lacksOnlyDriver = unmet.every((need) => need === 'driver');
  if (browser === undefined) return driver && lacksOnlyDriver && !fitsPinned(driver) ? null : pinned;
  // Only a driver can be added to a named browser, and it has to fit that browser.
  if (driver !== undefined || unmet.includes('pages') || !unmet.includes('driver')) return null;
  return fitsPinned(browser) ? pinned : (versionOf(browser) ?? null);
}

/** Downloads what the user has not named. @param {string} version @param {Need[]} needs */
async function downloadChromium(version, needs) {
  const { cachedDownload } = await import('./chrome_cache.mjs');
  const programs = namedChromium();
  try {
    programs.browser ??= cachedDownload('chrome', version);
    programs.shell = programs.browser;
    if (needs.includes('driver')) programs.driver ??= cachedDownload('chromedriver', version);
    return { programs, failures: [] };
  } catch (error) {
    if (!(error instanceof Stop)) throw error;
    return { programs, failures: [error.message] };
  }
}

/** The programs that meet the most needs. @param {Need[]} needs @returns {Promise<Candidate>} */
export async function bestCandidate(needs) {
  const { browser, driver } = installedChromium();
  if (!browser || (needs.includes('driver') && !driver)) installDebianPackages(DEBIAN_PACKAGES);
  const installed = await examine(installedChromium(), needs);
  if (installed.unmet.length === 0) return installed;
  installed.faults.forEach(say);
  const version = await versionToDownload(installed.unmet);
  if (version === null) return installed;
  const download = await downloadChromium(version, needs);
  const downloaded = download.programs.browser ? await examine(download.programs, needs) : installed;
  const { programs, unmet } = downloaded.unmet.length < installed.unmet.length ? downloaded : installed;
  const replacedFaults = downloaded.programs.browser === installed.programs.browser ? [] : installed.faults;
  return { programs, unmet, faults: [...replacedFaults, ...downloaded.faults, ...download.failures] };
}

/** A variable counts only while it is set, so the programs that it names are left out. @param {Chromium} programs */
function remember(programs) {
  const named = namedChromium();
  const found = Object.entries(programs).filter(([role]) => !(role in named));
  mkdirSync(dirname(CHOSEN_CHROMIUM), { recursive: true });
  writeFileSync(CHOSEN_CHROMIUM, JSON.stringify(Object.fromEntries(found)));
}

/**
 * Chooses the programs for all tests that are started later.
 * @param {Need[]} needs
 * @returns {Promise<Pick<Candidate, 'unmet' | 'faults'>>}
 */
export async function chooseChromium(needs) {
  if (needs.length === 0) return { unmet: [], faults: [] };
  const distinct = [...new Set(needs)];
  const { programs, unmet, faults } = await bestCandidate(distinct);
  remember(programs);
  if (unmet.length < distinct.length) say(`the browser is ${programs.shell ?? programs.browser}`);
  return { unmet, faults };
}

/** For a script that is of no use without the browser. @param {Need} need */
export async function requireChromium(need) {
  const { unmet, faults } = await chooseChromium([need]);
  if (unmet.length > 0) throw new Stop(chromiumAdvice(faults));
}

/** What has gone wrong, and what to install. @param {string[]} faults */
export const chromiumAdvice = (faults) =>
  `Some tests need Chromium or Chrome, and the chromedriver of the same version.
${faults.map((fault) => `- ${fault.replaceAll('\n', '\n  ')}`).join('\n')}

To get them, do one of these:
- On Debian, run: sudo apt-get install ${DEBIAN_PACKAGES.join(' ')}
- Install both in another way, and put them on PATH or set CHROMIUM and CHROMEDRIVER to their paths.
- Leave those two variables unset, and run this again to download Chrome for Testing. HIGHWATER_CHROME_MIRROR can name
  a mirror. If that browser lacks a system library, \`npx playwright install-deps chromium\` installs it.`;
