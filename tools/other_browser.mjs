// @ts-check
// `npm run test:firefox` and `npm run test:webkit` run the bindings' tests and the journeys of web/test/webdriver in
// that browser. They are not part of `test:all`, because the browser and its driver have to be installed first.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { build } from './build.mjs';
import { firefox, geckodriver, onPath, webKitDriver } from './run/browser.mjs';
import { cacheHome, must, run, Stop, script, vitest } from './run/command.mjs';
import { installDebianPackages, setup } from './run/setup.mjs';

const GECKODRIVER_VERSION = '0.37.1';

/**
 * Stops with instructions if something is missing, and the packages can't be installed.
 * @param {string[]} packages
 * @param {() => unknown} isInstalled
 * @param {string} need The first sentence of the instructions.
 * @param {string} elsewhere What to do on other systems.
 */
function requirePackages(packages, isInstalled, need, elsewhere) {
  if (!isInstalled()) installDebianPackages(packages);
  if (isInstalled()) return;
  throw new Stop(`${need} On Debian: sudo apt-get install ${packages.join(' ')}. Elsewhere: ${elsewhere}.`);
}

/** Debian has no package of it, so it is compiled into a folder outside the repository. */
function buildGeckodriver() {
  const folder = join(cacheHome, `highwater-firefox/geckodriver-${GECKODRIVER_VERSION}`);
  const driver = join(folder, 'bin/geckodriver');
  if (!existsSync(driver)) {
    console.log(`setup: compiling geckodriver into ${folder} (two minutes, once)`);
    must('cargo', ['install', `geckodriver@${GECKODRIVER_VERSION}`, '--locked', '--quiet', '--root', folder]);
  }
  return driver;
}

function setUpFirefox() {
  requirePackages(['firefox-esr'], firefox, 'The tests need Firefox.', 'set FIREFOX to its path');
  process.env.GECKODRIVER = geckodriver() ?? buildGeckodriver();
  return { node: [process.execPath], wasmPackOptions: ['--firefox'] };
}

/** WebKitGTK has no headless mode, so it gets a virtual screen. */
function setUpWebKit() {
  requirePackages(
    ['webkit2gtk-driver', 'xvfb', 'xauth', 'fonts-dejavu-core'],
    () => webKitDriver() && onPath(['xvfb-run']),
    "The tests need Linux, with WebKitGTK's driver and xvfb-run.",
    'put WebKitWebDriver and xvfb-run on PATH',
  );
  return {
    node: ['xvfb-run', '--auto-servernum', '--server-args=-screen 0 1600x1000x24', process.execPath],
    wasmPackOptions: ['--safari', '--safaridriver', `${webKitDriver()}`],
  };
}

await script(() => {
  const browser = process.argv[2];
  setup();
  const { node, wasmPackOptions } = browser === 'webkit' ? setUpWebKit() : setUpFirefox();
  build();
  const steps = {
    Bindings: ['tools/run/wasm_pack.mjs', ...wasmPackOptions],
    Library: ['tools/run/wasm_pack.mjs', ...wasmPackOptions, 'crates/library'],
    Journeys: vitest('webdriver'),
  };
  const failed = [];
  for (const [name, args] of Object.entries(steps)) {
    console.log(`\n── ${name} ──`);
    if (!run(node[0], [...node.slice(1), ...args], { HIGHWATER_BROWSER: browser })) failed.push(name);
  }
  if (failed.length > 0) throw new Stop(`Failed in ${browser}: ${failed.join(', ')}`);
});
