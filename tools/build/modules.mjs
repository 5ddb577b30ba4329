// @ts-check
// Builds the WebAssembly modules in web/engine: the page's engine, the library unless `library` is false, and the
// workers' unless `core` is set. Compiling needs only Rust, and finishing also needs the npm packages.

import { writeFileSync } from 'node:fs';
import { must } from '../run/command.mjs';
import { keepsEngine } from '../run/setup.mjs';
import { buildWasmTools } from '../run/wasm_tools.mjs';
import { engineProfile } from './engine_profile.mjs';
import { crateNotices, ENGINE_NOTICES } from './licenses.mjs';
import { WORKERS } from './module_files.mjs';
import { useRecordedTypes } from './worker_types.mjs';

/**
 * A `bare` build skips what only shortens downloads: wasm-opt, xz and the reels.
 * @typedef {{ quick?: boolean, core?: boolean, library?: boolean, bare?: boolean }} ModuleOptions
 */

/** @param {ModuleOptions} options */
const cratesOf = ({ core = false, library = true }) => [
  'bindings',
  ...(library ? ['library'] : []),
  ...(core ? [] : WORKERS.map((name) => `${name}_bindings`)),
];

/** @param {string[]} crates */
const selection = (crates) => [...crates.flatMap((crate) => ['-p', crate]), '--target', 'wasm32-unknown-unknown'];

/** @param {ModuleOptions} options */
export function compileModules({ quick = false, ...modules }) {
  if (keepsEngine) return;
  const { name, env } = engineProfile(quick);
  console.log(`build: compiling ${cratesOf(modules).join(', ')} to WebAssembly (minutes the first time)`);
  must('cargo', ['build', '--profile', name, '--lib', ...selection(cratesOf(modules))], env);
}

/** @param {ModuleOptions} options The same as for `compileModules`. */
export function finishModules({ quick = false, bare = false, ...modules }) {
  if (keepsEngine) return;
  buildWasmTools();
  const profile = engineProfile(quick).name;
  const options = bare || profile === 'quick' ? [] : ['--optimise'];
  must(process.execPath, ['tools/build/finish_modules.mjs', ...options, profile, ...cratesOf(modules)]);
  if (modules.core) WORKERS.forEach(useRecordedTypes);
  // The playground's notices also cover the modules that are added to it later.
  writeFileSync(ENGINE_NOTICES, JSON.stringify(crateNotices(selection(cratesOf({})))));
}
