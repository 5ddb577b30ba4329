// @ts-check
// Chooses the Chromium and the chromedriver for the tests: the machine's if they work, and otherwise Chrome for
// Testing. A program that the user has named in CHROMIUM or CHROMEDRIVER is never replaced.
//
// Scripts import this file before the npm packages are installed, so it imports those only when they are needed.

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { CHOSEN_CHROMIUM, installedChromium, namedChromium } from './browser.mjs';
import { root, Stop } from './command.mjs';
import { rejectWindows } from './prerequisites.mjs';
import { installDebianPackages, say } from './setup.mjs';
import { DEBIAN_CHROMIUM, installCommand, linuxSystem } from './system_packages.mjs';

/**
 * @import { Chromium } from './browser.mjs'
 * @typedef {'pages' | 'fonts' | 'driver'} Need To open pages with Playwright; to do so with the fonts of
 *   web/test/browser/fonts.conf; or to be started by chromedriver.
 * @typedef {{ programs: Chromium, unmet: Need[], faults: string[] }} Candidate `faults` says why needs are unmet.
 */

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
    if (namedChromium().browser === undefined) return { programs, failures: [error.message] };
    // Chrome for Testing lacks some patch versions of Chrome.
    const remedy = `Set CHROMEDRIVER to the path of any chromedriver of version ${Number.parseInt(version, 10)}.`;
    return { programs, failures: [`${error.message}\n${remedy}`] };
  }
}

/** The programs that meet the most needs. @param {Need[]} needs @returns {Promise<Candidate>} */
export async function bestCandidate(needs) {
  const { browser, driver } = installedChromium();
  if (!browser || (needs.includes('driver') && !driver)) installDebianPackages(DEBIAN_CHROMIUM);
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

/** @param {Need[]} needs @returns {Promise<Pick<Candidate, 'unmet' | 'faults'>>} */
async function choose(needs) {
  rejectWindows();
  const { programs, unmet, faults } = await bestCandidate(needs);
  remember(programs);
  if (unmet.length < needs.length) say(`the browser is ${programs.shell ?? programs.browser}`);
  return { unmet, faults };
}

/**
 * Chooses the programs for all tests that are started later. If they don't meet every need, it says what to do at once.
 * @param {Need[]} needs
 */
export async function chooseChromium(needs) {
  if (needs.length === 0) return { unmet: [], faults: [] };
  const choice = await choose([...new Set(needs)]);
  if (choice.unmet.length > 0) console.error(`\n${chromiumAdvice(choice.faults)}\n`);
  return choice;
}

/** For a script that is of no use without the browser. @param {Need} need */
export async function requireChromium(need) {
  const { unmet, faults } = await choose([need]);
  if (unmet.length > 0) throw new Stop(chromiumAdvice(faults));
}

/** The command that is most likely to help on this system, if we know one. @param {string[]} faults */
function remedyFor(faults) {
  const lacksLibrary = faults.some((fault) => /\blib[\w.+-]+\.so\b/.test(fault));
  // Playwright knows the libraries' packages only for apt. Elsewhere, the system's Chromium brings them along.
  if (lacksLibrary && linuxSystem()?.manager === 'apt-get')
    return 'To install the missing libraries, run this, which calls sudo:\n  npx playwright install-deps chromium';
  const command = installCommand(['chromium']);
  if (command === undefined) return undefined;
  const unset = namedChromium().browser || namedChromium().driver ? 'unset CHROMIUM and CHROMEDRIVER, and ' : '';
  return `To use this system's Chromium, ${unset}run:\n  ${command}`;
}

/** What has gone wrong, and what to install. @param {string[]} faults */
export const chromiumAdvice = (faults) =>
  [
    'Some tests need Chromium or Chrome, and the chromedriver of the same version.',
    faults.map((fault) => `- ${fault.replaceAll('\n', '\n  ')}`).join('\n'),
    remedyFor(faults),
    'You can also put both programs on PATH yourself, or set CHROMIUM and CHROMEDRIVER to their paths.\n' +
      'Otherwise the tests try to download Chrome for Testing. HIGHWATER_CHROME_MIRROR can name a mirror.',
  ]
    .filter(Boolean)
    .join('\n\n');
