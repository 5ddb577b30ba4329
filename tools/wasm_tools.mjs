// @ts-check
// Builds the programs of tools/wasm: wasm-bindgen for every build, and for tests also its test runner and wasm-pack.

import { spawn } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { must, root } from './command.mjs';
import { isUpToDate, once } from './stamp.mjs';

/** The folder of the built programs. */
export const wasmTools = join(root, 'tools/wasm/target/release');

const sources = readdirSync(join(root, 'tools/wasm/src/bin')).map((file) => `tools/wasm/src/bin/${file}`);
const inputs = ['tools/wasm/Cargo.toml', 'tools/wasm/Cargo.lock', ...sources];
const cargoBuild = [
  ...['build', '--release', '--locked', '--quiet'],
  ...['--manifest-path', 'tools/wasm/Cargo.toml', '--target-dir', 'tools/wasm/target'],
];
const bindgenStamp = 'tools/wasm/target/.bindgen-built';

/** Returns when the programs are there. If `startWasmBindgenBuild` is still running, Cargo's lock makes this wait for it. */
export function buildWasmTools({ tests = false } = {}) {
  once(bindgenStamp, inputs, () => must('cargo', cargoBuild));
  if (!tests) return;
  once('tools/wasm/target/.test-tools-built', inputs, () => {
    console.log('setup: building wasm-pack (once, about a minute)');
    must('cargo', [
      ...cargoBuild,
      '--features',
      'test-tools',
      '--bin',
      'wasm-pack',
      '--bin',
      'wasm-bindgen-test-runner',
    ]);
  });
}

/** Builds wasm-bindgen in the background: it is needed only after the engine is compiled. `buildWasmTools` reports errors. */
export function startWasmBindgenBuild() {
  if (!isUpToDate(bindgenStamp, inputs)) spawn('cargo', cargoBuild, { cwd: root, stdio: 'ignore' }).unref();
}
