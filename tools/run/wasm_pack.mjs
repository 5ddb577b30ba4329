// @ts-check
// Runs `wasm-pack test --headless BROWSER CRATE` with the pinned wasm-pack, which it builds if needed. The default
// crate is crates/bindings. If the first argument is `build`, it runs `wasm-pack build` instead.

import { delimiter, dirname } from 'node:path';
import { chromedriver } from './browser.mjs';
import { must, script } from './command.mjs';
import { buildWasmTools, testRunnerFolder, wasmTool } from './wasm_tools.mjs';

await script(() => {
  buildWasmTools({ tests: true });
  // wasm-pack looks for the drivers and for wasm-bindgen on PATH.
  const drivers = [chromedriver(), process.env.GECKODRIVER].flatMap((file) => (file ? [dirname(file)] : []));
  const PATH = [testRunnerFolder(), ...drivers, process.env.PATH].join(delimiter);
  const given = process.argv.slice(2);
  const crate = given.some((arg) => arg.startsWith('crates/')) ? [] : ['crates/bindings'];
  // With `--nocapture` the runner prints each test's name before it runs it.
  const test = ['test', '--headless', ...given, ...crate, '--', '--nocapture'];
  must(wasmTool('wasm-pack'), given[0] === 'build' ? given : test, { PATH });
});
