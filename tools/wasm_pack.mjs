// @ts-check
// `wasm-pack test --headless BROWSER crates/bindings` with the pinned wasm-pack of tools/wasm, which it builds if needed.
// It also fails on a Clippy warning in that crate.

import { delimiter, dirname, join } from 'node:path';
import { chromedriver } from './browser.mjs';
import { must, root, script } from './command.mjs';
import { buildWasmTools, wasmTools } from './wasm_tools.mjs';

await script(() => {
  buildWasmTools({ tests: true });
  // wasm-pack looks for the drivers and for wasm-bindgen on PATH.
  const drivers = [chromedriver(), process.env.GECKODRIVER].flatMap((file) => (file ? [dirname(file)] : []));
  const PATH = [wasmTools, ...drivers, process.env.PATH].join(delimiter);
  must('wasm-pack', ['test', '--headless', ...process.argv.slice(2), '--mode', 'no-install', 'crates/bindings'], {
    PATH,
    RUSTC_WORKSPACE_WRAPPER: join(root, 'tools/rustc_for_tests.sh'),
    // The folder of tools/rust.mjs, which has compiled the same procedural macros.
    CARGO_TARGET_DIR: join(root, 'target/tests'),
  });
});
