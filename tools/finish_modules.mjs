// @ts-check
// Turns the compiled crates into the modules of web/engine: glue by wasm-bindgen, and wasm-opt for the engine. The
// modules are processed side by side, and each only if its input has changed. The argument is the Cargo profile.

import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { root } from './command.mjs';
import { wasmTools } from './wasm_tools.mjs';

const profile = process.argv[2];
const folder = join(root, 'web/engine');

const WASM_OPT = 'node_modules/binaryen/bin/wasm-opt';
const withoutNames = ['--remove-name-section', '--remove-producers-section'];

/** Inlining makes equal code differ, which enlarges the packed module by 8 %. */
const enginePasses = ['--low-memory-unused', '-Oz', '--skip-pass=inlining-optimizing'];

const modules = [
  {
    name: 'engine',
    crate: 'bindings',
    // The page starts a fresh instance of the engine when one has panicked.
    glue: ['--experimental-reset-state-function'],
    passes: enginePasses,
  },
  // These two load on demand, with gzip. wasm-opt would take half a minute to make them 1 % smaller.
  { name: 'planner', crate: 'planner_bindings', glue: withoutNames, passes: null },
  { name: 'loss', crate: 'loss_bindings', glue: withoutNames, passes: null },
];

/** What every browser of the last years has. `--all-features` would write modules that do not load. */
const features = [
  '--enable-bulk-memory',
  '--enable-nontrapping-float-to-int',
  '--enable-sign-ext',
  '--enable-mutable-globals',
  '--enable-reference-types',
  '--enable-multivalue',
  '--enable-simd',
];

/** @param {string} program @param {string[]} args */
const run = (program, args) => promisify(execFile)(program, args, { cwd: root });

/**
 * wasm-bindgen also declares the module's raw functions, with `any` for each reference. Only its glue may call those.
 * @param {string} name
 */
function hideRawTypes(name) {
  rmSync(join(folder, `${name}_bg.wasm.d.ts`));
  const file = join(folder, `${name}.d.ts`);
  const rawFunction = /^ +readonly \w+: \(.*\) => .*;\n/gm;
  writeFileSync(file, readFileSync(file, 'utf8').replace(rawFunction, ''));
}

/** @param {typeof modules[number]} module */
async function finish({ name, crate, glue, passes }) {
  const compiled = join(root, `target/wasm32-unknown-unknown/${profile}/${crate}.wasm`);
  const inputs = [compiled, join(root, 'package-lock.json'), join(root, 'tools/finish_modules.mjs')];
  const hash = inputs.reduce((sum, file) => sum.update(readFileSync(file)), createHash('sha256')).digest('hex');
  const stamp = join(folder, `.${name}-built-from`);
  if (existsSync(stamp) && readFileSync(stamp, 'utf8') === hash) return;

  rmSync(stamp, { force: true });
  const output = ['--out-dir', folder, '--out-name', name];
  await run(join(wasmTools, 'wasm-bindgen'), ['--target', 'web', ...glue, ...output, compiled]);
  hideRawTypes(name);
  if (passes !== null && profile !== 'quick') {
    const file = join(folder, `${name}_bg.wasm`);
    await run(process.execPath, [WASM_OPT, ...passes, ...features, file, '-o', file]);
  }
  writeFileSync(stamp, hash);
}

mkdirSync(folder, { recursive: true });
await Promise.all(modules.map(finish));
