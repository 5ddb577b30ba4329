// @ts-check
// `wasm-pack test --headless BROWSER crates/bindings` with the pinned wasm-pack of tools/wasm, which it builds if needed.
// The tests link the libraries of the shipped engine. A Clippy warning in that crate fails them.

import { delimiter, dirname, join } from 'node:path';
import { chromedriver } from './browser.mjs';
import { must, root, script } from './command.mjs';
import { cargoEnv, profile } from './engine_profile.mjs';
import { buildWasmTools, wasmTools } from './wasm_tools.mjs';

await script(() => {
  buildWasmTools({ tests: true });
  // wasm-pack looks for the drivers and for wasm-bindgen on PATH.
  const drivers = [chromedriver(), process.env.GECKODRIVER].flatMap((file) => (file ? [dirname(file)] : []));
  const PATH = [wasmTools, ...drivers, process.env.PATH].join(delimiter);
  const options = ['--headless', ...process.argv.slice(2), '--mode', 'no-install'];
  must('wasm-pack', ['test', ...options, 'crates/bindings', '--profile', profile], {
    ...cargoEnv,
    PATH,
    // Unlike a wrapper for the workspace, this one does not make Cargo compile the libraries again.
    RUSTC_WRAPPER: join(root, 'tools/rustc_for_wasm_tests.sh'),
  });
});
