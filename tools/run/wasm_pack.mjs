// @ts-check
// Runs `wasm-pack test --headless BROWSER CRATE` with the pinned wasm-pack, which it builds if needed. The default
// crate is crates/bindings. If the first argument is `build`, it runs `wasm-pack build` instead.

import { mkdirSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { chromiumWebDriver, firefoxWebDriver } from './browser.mjs';
import { must, root, script } from './command.mjs';
import { bypassProxyForLoopback } from './proxy.mjs';
import { buildWasmTools, testRunnerFolder, wasmTool } from './wasm_tools.mjs';

const BROWSERS = [
  { flag: '--chrome', driverOption: '--chromedriver', webDriver: chromiumWebDriver },
  { flag: '--firefox', driverOption: '--geckodriver', webDriver: firefoxWebDriver },
];

/** Only this file tells the test runner which browser to start. Returns its path. @param {object} capabilities */
function writeWebDriverJson(capabilities) {
  const file = join(root, 'target/webdriver.json');
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, JSON.stringify(capabilities));
  return file;
}

/** @param {string[]} given @param {string} PATH */
function test(given, PATH) {
  const browsers = BROWSERS.filter(({ flag }) => given.includes(flag)).map((one) => ({ ...one, ...one.webDriver() }));
  const drivers = browsers.flatMap(({ driver, driverOption }) =>
    driver && !given.some((arg) => arg.startsWith(driverOption)) ? [driverOption, driver] : [],
  );
  const capabilities = Object.assign({}, ...browsers.map((browser) => browser.capabilities));
  const crate = given.some((arg) => arg.startsWith('crates/')) ? [] : ['crates/bindings'];
  // With `--nocapture` the runner prints each test's name before it runs it.
  must(wasmTool('wasm-pack'), ['test', '--headless', ...drivers, ...given, ...crate, '--', '--nocapture'], {
    ...Object.assign({}, ...browsers.map(({ env }) => env)),
    PATH,
    WASM_BINDGEN_TEST_WEBDRIVER_JSON: process.env.WASM_BINDGEN_TEST_WEBDRIVER_JSON ?? writeWebDriverJson(capabilities),
    // The runner would prefer this driver to the one that wasm-pack names.
    GECKODRIVER: undefined,
  });
}

await script(() => {
  bypassProxyForLoopback();
  buildWasmTools({ tests: true });
  // wasm-pack looks for wasm-bindgen on PATH.
  const PATH = [testRunnerFolder(), process.env.PATH].join(delimiter);
  const given = process.argv.slice(2);
  if (given[0] === 'build') must(wasmTool('wasm-pack'), given, { PATH });
  else test(given, PATH);
});
