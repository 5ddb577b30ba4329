// @ts-check
// Turns the compiled crates into the modules of web/engine: glue by wasm-bindgen, then wasm-opt for the engine. The modules
// are processed side by side, and each only if its input has changed. The argument is the Cargo profile.

import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { root } from './command.mjs';
import { withFixedFramePointer } from './frame_pointer.mjs';
import { wasmTools } from './wasm_tools.mjs';

const profile = process.argv[2];
const folder = join(root, 'web/engine');

const withoutNames = ['--remove-name-section', '--remove-producers-section'];

const modules = [
  {
    name: 'engine',
    crate: 'bindings',
    // The page starts a fresh instance of the engine when one has panicked.
    glue: ['--experimental-reset-state-function'],
    // All three make the module compress better. Sorting by name brings similar functions together. The alignment of a load or
    // store is only a hint. Runs of zeros cost less than the addresses of the many data segments that would leave them out.
    passes: ['--reorder-functions-by-name', '--dealign', '--skip-pass=memory-packing'],
  },
  // These two load on demand. wasm-opt would add half a minute to the build, and make their downloads only 1 % smaller.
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

/** @param {typeof modules[number]} module */
async function finish({ name, crate, glue, passes }) {
  const compiled = join(root, `target/wasm32-unknown-unknown/${profile}/${crate}.wasm`);
  const scripts = [import.meta.url, './frame_pointer.mjs'].map((script) => new URL(script, import.meta.url));
  const inputs = [compiled, join(root, 'package-lock.json'), ...scripts];
  const hash = inputs.reduce((sum, file) => sum.update(readFileSync(file)), createHash('sha256')).digest('hex');
  const stamp = join(folder, `.${name}-built-from`);
  if (existsSync(stamp) && readFileSync(stamp, 'utf8') === hash) return;

  rmSync(stamp, { force: true });
  const output = ['--out-dir', folder, '--out-name', name];
  await run(join(wasmTools, 'wasm-bindgen'), ['--target', 'web', ...glue, ...output, compiled]);
  if (passes !== null && profile !== 'quick') {
    const file = join(folder, `${name}_bg.wasm`);
    // Higher levels take longer, and the packed module gets hardly smaller.
    const options = ['--low-memory-unused', '-O1', ...passes, ...features];
    await run(process.execPath, ['node_modules/binaryen/bin/wasm-opt', ...options, file, '-o', file]);
    writeFileSync(file, withFixedFramePointer(readFileSync(file)));
  }
  writeFileSync(stamp, hash);
}

mkdirSync(folder, { recursive: true });
await Promise.all(modules.map(finish));
