// @ts-check
// The programs that turn the engine into WebAssembly and test it. One that is installed in the pinned version is used
// as it is; the others are compiled from tools/wasm.

import { spawn } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { constants, setPriority } from 'node:os';
import { dirname, join } from 'node:path';
import { onPath } from './browser.mjs';
import { must, output, root } from './command.mjs';
import { isUpToDate, writeStamp } from './stamp.mjs';

/** @typedef {'wasm-bindgen' | 'wasm-bindgen-test-runner' | 'wasm-pack'} Program */

/** Each program's crate in the lock file, and the feature of tools/wasm that builds it. */
const PROGRAMS = {
  'wasm-bindgen': { crate: 'wasm-bindgen-cli', features: [] },
  'wasm-bindgen-test-runner': { crate: 'wasm-bindgen-cli', features: ['test-runner'] },
  'wasm-pack': { crate: 'wasm-pack', features: ['pack'] },
};

const LOCK = 'tools/wasm/Cargo.lock';
const sources = readdirSync(join(root, 'tools/wasm/src/bin')).map((file) => `tools/wasm/src/bin/${file}`);
const inputs = ['tools/wasm/Cargo.toml', LOCK, ...sources];

/** @param {string} lockFile @param {string} crate */
export function lockedVersion(lockFile, crate) {
  return readFileSync(join(root, lockFile), 'utf8').match(new RegExp(`name = "${crate}"\r?\nversion = "(.+)"`))?.[1];
}

/** The program on PATH, if it has the pinned version. @param {Program} program */
function installed(program) {
  const path = onPath([program]);
  const version = path && output(path, ['--version'])?.split(' ')[1];
  return version === lockedVersion(LOCK, PROGRAMS[program].crate) ? path : undefined;
}

/** @param {Program} program */
export const wasmTool = (program) => installed(program) ?? join(root, 'tools/wasm/target/release', program);

/**
 * The folder to put first on PATH for wasm-pack. It looks for wasm-bindgen there, and takes the test runner from the
 * same folder.
 */
export const testRunnerFolder = () => dirname(wasmTool('wasm-bindgen-test-runner'));

/** @param {Program} program */
const stampOf = (program) => `tools/wasm/target/.${program}-built`;

/** @param {boolean} tests */
function missingPrograms(tests) {
  const needed = /** @type {Program[]} */ (tests ? Object.keys(PROGRAMS) : ['wasm-bindgen']);
  return needed.filter((program) => !isUpToDate(stampOf(program), inputs) && !installed(program));
}

/** Cargo's arguments. @param {Program[]} programs */
const cargoBuild = (programs) => [
  ...['build', '--release', '--locked', '--quiet'],
  ...['--manifest-path', 'tools/wasm/Cargo.toml', '--target-dir', 'tools/wasm/target'],
  `--features=${programs.flatMap((program) => PROGRAMS[program].features)}`,
];

/**
 * `npm test` sets this. The test tools change the features of wasm-bindgen's dependencies, which would be compiled
 * twice.
 */
const testsFollow = process.env.HIGHWATER_TEST_TOOLS === '1';

/**
 * Returns when the programs are there. If `startWasmBindgenBuild` is still running, Cargo's lock makes this wait for
 * it.
 */
export function buildWasmTools({ tests = testsFollow } = {}) {
  const missing = missingPrograms(tests);
  if (missing.length === 0) return;
  console.log(`setup: compiling ${missing.join(', ')} (once; up to a few minutes)`);
  must('cargo', cargoBuild(missing));
  for (const program of missing) writeStamp(stampOf(program), inputs);
}

/**
 * Builds wasm-bindgen in the background. It is needed only after the engine is compiled, so it gets a low priority and
 * uses the cores that the engine's build leaves idle. `buildWasmTools` reports errors.
 */
export function startWasmBindgenBuild() {
  const missing = missingPrograms(testsFollow);
  if (missing.length === 0) return;
  const cargo = spawn('cargo', cargoBuild(missing), { cwd: root, stdio: 'ignore' });
  cargo.unref();
  if (cargo.pid !== undefined) setPriority(cargo.pid, constants.priority.PRIORITY_LOW);
}
