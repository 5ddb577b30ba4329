// Where the browsers and their drivers are, and how they are started.

import { accessSync, constants, existsSync, readFileSync, statSync } from 'node:fs';
import { homedir, userInfo } from 'node:os';
import { delimiter, join } from 'node:path';
import { cargoHome, root } from './command.mjs';

function isExecutable(file) {
  try {
    accessSync(file, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

const findIn = (folders, files) => folders.flatMap((at) => files.map((file) => join(at, file))).find(isExecutable);

export function onPath(names) {
  const files = process.platform === 'win32' ? names.map((name) => `${name}.exe`) : names;
  return findIn((process.env.PATH ?? '').split(delimiter), files);
}

/** On a Mac, browsers are not on PATH. */
const inApplications = (files) => findIn(['/Applications', join(homedir(), 'Applications')], files);

/**
 * The paths of the programs that are used together.
 * @typedef {object} Chromium
 * @property {string | undefined} [browser]
 * @property {string | undefined} [shell] What most tests start: the headless shell, or else the browser.
 * @property {string | undefined} [driver]
 */

/** What the user has named. It takes the place of any other program. @returns {Chromium} */
export function namedChromium() {
  const { CHROMIUM: browser, CHROMEDRIVER: driver } = process.env;
  return { ...(browser && { browser, shell: browser }), ...(driver && { driver }) };
}

/** @returns {Chromium} */
export const installedChromium = () => ({
  browser:
    onPath(['chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable']) ??
    inApplications(['Google Chrome.app/Contents/MacOS/Google Chrome', 'Chromium.app/Contents/MacOS/Chromium']),
  shell: onPath(['chromium-headless-shell', 'chrome-headless-shell']),
  driver: onPath(['chromedriver']),
  ...namedChromium(),
});

/** chromium_setup.mjs writes its choice here, so that a test which is run by hand gets the same programs. */
export const CHOSEN_CHROMIUM = join(root, 'target/chromium.json');

/** @returns {Chromium} */
export function chosenChromium() {
  const chosen = existsSync(CHOSEN_CHROMIUM) ? JSON.parse(readFileSync(CHOSEN_CHROMIUM, 'utf8')) : {};
  const stillThere = Object.entries(chosen).filter(([, path]) => isExecutable(path));
  return { ...installedChromium(), ...Object.fromEntries(stillThere), ...namedChromium() };
}

export const firefox = () =>
  process.env.FIREFOX ?? onPath(['firefox', 'firefox-esr']) ?? inApplications(['Firefox.app/Contents/MacOS/firefox']);

const UNUSED_FEATURES = [
  // For each new page Chromium would render the popups of an address bar and start a spare process. That takes as much
  // processor time as loading the playground does.
  ...['WebUIOmniboxPopup', 'WebUIOmniboxAimPopup', 'SpareRendererForSitePerProcess'],
  // Only the last `--disable-features` counts, so these repeat Playwright's: no traffic of the browser's own, no
  // delayed input.
  ...[
    'AimEnabled',
    'MediaRouter',
    'NetworkTimeServiceQuerying',
    'OptimizationHints',
    'PreconnectToSearch',
    'LensOverlay',
  ],
  ...['HttpsUpgrades', 'HttpsFirstBalancedModeAutoEnable', 'PaintHolding', 'DestroyProfileOnBrowserClose'],
  ...['AvoidUnnecessaryBeforeUnloadCheckSync', 'AvoidCorsURLLoaderRestartOnRedirect', 'ThirdPartyStoragePartitioning'],
];

/** For Playwright's `chromium.launch`. */
export const launchOptions = () => ({
  executablePath: chosenChromium().browser ?? 'chromium',
  args: [`--disable-features=${UNUSED_FEATURES}`],
});

/**
 * Chromium takes these separated by commas. With blanks, one flag that V8 does not know would void all that follow it.
 */
const V8_FLAGS_FOR_TESTS = [
  // A test's page does not live long enough to repay the slowest compilers.
  ...['--liftoff-only', '--no-turbofan'],
  // Collect garbage seldom, and keep compiled scripts for the next page.
  ...['--min-semi-space-size=16', '--initial-old-space-size=256', '--single-threaded-gc'],
  ...['--no-memory-reducer', '--no-flush-bytecode'],
];

/**
 * For tests. Chromium's headless shell has the same web engine without the browser around it, and without a GPU to
 * emulate it paints directly. Together they save a fifth of the processor time.
 */
export const testLaunchOptions = ({ shell, browser } = chosenChromium()) => ({
  executablePath: shell ?? browser ?? 'chromium',
  // Fonts and hinting decide how wide a text is, and so how many cells fit. The machine's must have no effect.
  env: { ...process.env, FONTCONFIG_FILE: join(root, 'web/test/browser/fonts.conf') },
  args: [
    '--font-render-hinting=full',
    // A script that is compiled while it arrives bypasses the cache of compiled scripts.
    `--disable-features=${[...UNUSED_FEATURES, 'ScriptStreaming']}`,
    '--disable-gpu',
    // Fewer processes.
    ...['--process-per-site', '--in-process-gpu'],
    // Only the last `--enable-features` counts, and the first of these is Playwright's. The third lets the quick build
    // restart after a panic: unlike the shipped engine, it is above Chromium's limit of 8 MB for that.
    '--enable-features=CDPScreenshotNewSurface,NetworkServiceInProcess2,WebAssemblyUnlimitedSyncCompilation',
    `--js-flags=${V8_FLAGS_FOR_TESTS}`,
  ],
});

export const geckodriver = () => process.env.GECKODRIVER ?? onPath(['geckodriver']);
export const webKitDriver = () => onPath(['WebKitWebDriver']);

/**
 * A browser's driver, the WebDriver capabilities that make it start that browser without a window, and the variables
 * that the driver needs.
 * @typedef {{ driver: string | undefined, capabilities: object, env?: Record<string, string> }} WebDriverSetup
 */

/** @returns {WebDriverSetup} */
export const chromiumWebDriver = ({ browser, driver } = chosenChromium()) => ({
  driver,
  capabilities: { 'goog:chromeOptions': { binary: browser, args: ['--headless', '--no-sandbox', '--disable-gpu'] } },
});

/**
 * Firefox doesn't run as root in another user's home, which is what GitHub gives a job in a container. So root gets its
 * own home back. wasm-pack starts the driver through Cargo, which has to stay where it was.
 */
function rootsOwnHome() {
  const home = homedir();
  if (process.getuid?.() !== 0 || !statSync(home, { throwIfNoEntry: false })?.uid) return {};
  const rustupHome = process.env.RUSTUP_HOME ?? join(home, '.rustup');
  return { env: { HOME: userInfo().homedir, CARGO_HOME: cargoHome, RUSTUP_HOME: rustupHome } };
}

/** @returns {WebDriverSetup} */
export const firefoxWebDriver = () => ({
  driver: geckodriver(),
  capabilities: { 'moz:firefoxOptions': { binary: firefox(), args: ['-headless'] } },
  ...rootsOwnHome(),
});
