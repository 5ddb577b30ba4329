// @ts-check
// Turns the compiled crates into the modules of web/engine: glue by wasm-bindgen, wasm-opt for the engine, and then the
// rewrites of tools/rewrite. The modules are processed side by side, and each only if its input has changed. The argument is
// the Cargo profile.

import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { root } from './command.mjs';
import { fixFramePointers } from './rewrite/frame_pointer.mjs';
import { orderBySimilarity } from './rewrite/function_order.mjs';
import { rewritten } from './rewrite/module.mjs';
import { shareSmallCopies } from './rewrite/small_copies.mjs';
import { wasmTools } from './wasm_tools.mjs';

const profile = process.argv[2];
const folder = join(root, 'web/engine');

const WASM_OPT = 'node_modules/binaryen/bin/wasm-opt';
const withoutNames = ['--remove-name-section', '--remove-producers-section'];

/** Passes of `-Oz`. Inlining makes equal code differ, so the packed module grows. The others gain nothing once it is packed. */
const skippedPasses = ['inlining-optimizing', 'local-cse', 'merge-similar-functions', 'merge-locals'];
const enginePasses = [
  '--low-memory-unused',
  '-Oz',
  ...skippedPasses.map((pass) => `--skip-pass=${pass}`),
  // The alignment of a load or store is only a hint, and compresses better if it is the same everywhere.
  '--dealign',
  // Runs of zeros cost less than the addresses of the many data segments that would leave them out.
  '--skip-pass=memory-packing',
];

const modules = [
  {
    name: 'engine',
    crate: 'bindings',
    // The page starts a fresh instance of the engine when one has panicked.
    glue: ['--experimental-reset-state-function'],
    passes: enginePasses,
    rewrites: [fixFramePointers, shareSmallCopies, orderBySimilarity],
  },
  // These two load on demand, with gzip. wasm-opt would add half a minute to the build, and make them only 1 % smaller.
  { name: 'planner', crate: 'planner_bindings', glue: withoutNames, passes: null, rewrites: [shareSmallCopies] },
  { name: 'loss', crate: 'loss_bindings', glue: withoutNames, passes: null, rewrites: [shareSmallCopies] },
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
async function finish({ name, crate, glue, passes, rewrites }) {
  const compiled = join(root, `target/wasm32-unknown-unknown/${profile}/${crate}.wasm`);
  const scripts = ['finish_modules.mjs', ...readdirSync(join(root, 'tools/rewrite')).map((file) => `rewrite/${file}`)];
  const inputs = [compiled, join(root, 'package-lock.json'), ...scripts.map((script) => join(root, 'tools', script))];
  const hash = inputs.reduce((sum, file) => sum.update(readFileSync(file)), createHash('sha256')).digest('hex');
  const stamp = join(folder, `.${name}-built-from`);
  if (existsSync(stamp) && readFileSync(stamp, 'utf8') === hash) return;

  rmSync(stamp, { force: true });
  const output = ['--out-dir', folder, '--out-name', name];
  await run(join(wasmTools, 'wasm-bindgen'), ['--target', 'web', ...glue, ...output, compiled]);
  if (profile !== 'quick') {
    const file = join(folder, `${name}_bg.wasm`);
    if (passes) await run(process.execPath, [WASM_OPT, ...passes, ...features, file, '-o', file]);
    writeFileSync(file, rewritten(readFileSync(file), rewrites));
  }
  writeFileSync(stamp, hash);
}

mkdirSync(folder, { recursive: true });
await Promise.all(modules.map(finish));
