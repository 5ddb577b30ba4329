// Installs what a build or test needs, and is silent if nothing is missing. It runs before the npm packages exist, so
// it uses only Node's own modules.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { onPath } from './browser.mjs';
import { must, npm, output, root, run, runInBackground, Stop } from './command.mjs';
import { checkPrerequisites } from './prerequisites.mjs';
import { bypassProxyForLoopback, proxyWarning } from './proxy.mjs';
import { rustupAdvice } from './rustup.mjs';
import { once } from './stamp.mjs';
import { lockedVersion, startWasmBindgenBuild } from './wasm_tools.mjs';

/** @import { Program } from './prerequisites.mjs' */

const target = 'wasm32-unknown-unknown';
export const say = (text) => console.log(`setup: ${text}`);

/** `HIGHWATER_ENGINE=built`: use the engine that is in web/engine, whatever has changed in the Rust sources. */
export const keepsEngine = process.env.HIGHWATER_ENGINE === 'built';

/**
 * Makes the machine ready to build, and with `tests` also to run the checks that need no browser.
 * @param {{ tests?: boolean, programs?: Program[] }} options `programs` are those that the script will call.
 */
export function setup({ tests = false, programs = [] } = {}) {
  bypassProxyForLoopback();
  setUpCompilers(tests, programs);
  installNpmPackages(must);
}

/** For a script that needs the npm packages, but builds no WebAssembly. */
export function setUpNode() {
  checkPrerequisites({});
  installNpmPackages(must);
}

/** Like `setup`, but does `work` while npm is installing. The work may use only Rust. @param {() => void} work */
export async function setupWhile(work) {
  setUpCompilers(false, []);
  const installing = installNpmPackages(runInBackground);
  try {
    work();
  } finally {
    await installing;
  }
}

/** @param {boolean} tests @param {Program[]} programs */
function setUpCompilers(tests, programs) {
  checkPrerequisites({ rust: !keepsEngine, programs });
  if (!keepsEngine) {
    installWasmTarget();
    if (tests) installRustComponents();
    checkWasmBindgenVersions();
    useHugePages();
    // Tests decide later which of the programs they need.
    if (!tests) startWasmBindgenBuild();
  } else if (!existsSync(join(root, 'web/engine/engine.stamp'))) {
    throw new Stop('HIGHWATER_ENGINE=built, but web/engine has no engine. Run `npm run build` once without it.');
  }
}

/** @param {string} part @param {string[]} args For rustup. @param {() => unknown} isInstalled */
function addToRust(part, args, isInstalled) {
  if (isInstalled()) return;
  if (onPath(['rustup'])) {
    say(`adding ${part} to Rust`);
    run('rustup', args);
  }
  // Even if rustup succeeds, the Rust on PATH may be another one, such as Homebrew's.
  if (!isInstalled()) throw new Stop(`Rust lacks ${part}. ${rustupAdvice()}`);
}

function installWasmTarget() {
  const isInstalled = () => existsSync(output('rustc', ['--print', 'target-libdir', '--target', target]) ?? '');
  addToRust(`the target ${target}`, ['target', 'add', target], isInstalled);
}

function installRustComponents() {
  addToRust('rustfmt', ['component', 'add', 'rustfmt'], () => output('cargo', ['fmt', '--version']));
  addToRust('Clippy', ['component', 'add', 'clippy'], () => output('cargo', ['clippy', '--version']));
}

/** The glue between Rust and JavaScript has a format that changes with every version: both ends must be the same. */
function checkWasmBindgenVersions() {
  const crate = lockedVersion('Cargo.lock', 'wasm-bindgen');
  const tool = lockedVersion('tools/wasm/Cargo.lock', 'wasm-bindgen-cli');
  if (crate === tool) return;
  throw new Stop(
    `Cargo.lock has wasm-bindgen ${crate}, tools/wasm/Cargo.lock has wasm-bindgen-cli ${tool}: ` +
      'give both the same version, in Cargo.toml and in tools/wasm/Cargo.toml.',
  );
}

/** On Linux rustc allocates with jemalloc, and compiles 5 to 10 % faster if that asks for transparent huge pages. */
function useHugePages() {
  if (process.platform === 'linux') process.env.MALLOC_CONF ??= 'thp:always,metadata_thp:always';
}

/** @param {(program: string, args: string[]) => void | Promise<void>} execute */
function installNpmPackages(execute) {
  return once('node_modules/.setup', ['package.json', 'package-lock.json', '.npmrc'], () => {
    const warning = proxyWarning();
    if (warning) say(warning);
    say('installing npm packages');
    return execute(...npm(['ci']));
  });
}

/** Does nothing unless this is root on a system with apt-get. @param {string[]} packages */
export function installDebianPackages(packages) {
  if (process.getuid?.() !== 0 || !output('apt-get', ['--version'])) return;
  say(`installing ${packages.join(', ')} with apt-get`);
  const quiet = { DEBIAN_FRONTEND: 'noninteractive' };
  run('apt-get', ['update', '-qq'], quiet);
  run('apt-get', ['install', '-y', '-qq', '--no-install-recommends', ...packages], quiet);
}
