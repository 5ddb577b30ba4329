// @ts-check
// Checks what the tests assume about their browser. The set-up does this once before them, so that a wrong browser is
// replaced, or gives one message instead of many failures.

import { stripVTControlCharacters } from 'node:util';
import { chromiumWebDriver, testLaunchOptions } from '../../../tools/run/browser.mjs';
import { output } from '../../../tools/run/command.mjs';
import { openBrowser } from '../webdriver/driver.mjs';
import { launchChromium } from './chromium.mjs';

/** @import { Chromium } from '../../../tools/run/browser.mjs' */

/** The tests of the dark theme need `light-dark()`. */
const MIN_VERSION = 123;
/** The width of this text in DejaVu Sans at 100 px, where each of its letters has 569 of 2,048 units. */
const SAMPLE = { text: 'lilili', width: 166.7 };

/** Such as 156.0.8078.73, or undefined if the program doesn't run. @param {string} program */
export const versionOf = (program) => output(program, ['--version'])?.match(/\d+(\.\d+){3}/)?.[0];
export const majorOf = (version = '') => Number.parseInt(version, 10);

/** Runs in the page. @param {string} text */
function measureDefaults(text) {
  const sample = document.body.appendChild(document.createElement('span'));
  sample.textContent = text;
  sample.style.cssText = 'font: 100px system-ui; text-rendering: geometricPrecision';
  return { width: sample.getBoundingClientRect().width, fontSize: getComputedStyle(document.body).fontSize };
}

/** @param {Chromium} programs */
async function readDefaults(programs) {
  const browser = await launchChromium(programs);
  try {
    const page = await browser.newPage();
    return { version: majorOf(browser.version()), ...(await page.evaluate(measureDefaults, SAMPLE.text)) };
  } finally {
    await browser.close();
  }
}

/** Playwright's error has a long log. Only what the browser has printed says why it has failed. @param {Error} error */
function launchFailure({ message }) {
  const text = stripVTControlCharacters(message);
  const printed = new Set(text.match(/(?<=\]\[err\] ).+/g));
  return printed.size > 0 ? [...printed].join('\n') : text.split('\n')[0];
}

/**
 * Why the browser is of no use at all (`pages`), or of none for the tests that need the fonts of fonts.conf.
 * @param {Chromium} programs
 * @returns {Promise<{ pages?: string, fonts?: string }>}
 */
export async function browserFaults(programs) {
  if (programs.browser === undefined) return { pages: 'Neither Chromium nor Chrome is installed.' };
  const { executablePath: path } = testLaunchOptions(programs);
  const defaults = await readDefaults(programs).catch((/** @type {Error} */ error) => error);
  if (defaults instanceof Error) return { pages: `${path} does not start: ${launchFailure(defaults)}` };
  const { version, fontSize, width } = defaults;
  if (version < MIN_VERSION) return { pages: `${path} has version ${version}; expected ${MIN_VERSION} or later.` };
  if (fontSize !== '16px') return { pages: `${path} has a default font size of ${fontSize}; expected 16px.` };
  // Only Linux has fontconfig.
  if (process.platform === 'linux' && Math.abs(width - SAMPLE.width) > 4)
    return { fonts: `${path} ignores web/test/browser/fonts.conf: its default font is not DejaVu Sans.` };
  return {};
}

/**
 * Why the driver can't start the browser, if that is so.
 * @param {Chromium} programs
 * @returns {Promise<string | undefined>}
 */
export async function driverFault(programs) {
  const { browser = '', driver } = programs;
  if (driver === undefined) return `There is no chromedriver for ${browser}.`;
  const [expected, version] = [browser, driver].map((program) => majorOf(versionOf(program)));
  if (expected && version && version !== expected)
    return `${driver} has version ${version}; expected ${expected}, like ${browser}.`;
  return openBrowser('chromium', {}, chromiumWebDriver(programs))
    .then((session) => session.close())
    .then(
      () => undefined,
      ({ message }) => `${driver} cannot start ${browser}: ${message}`,
    );
}
