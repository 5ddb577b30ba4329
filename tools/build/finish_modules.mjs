// @ts-check
// Turns the compiled crates into the modules of web/engine: glue by wasm-bindgen, a stamp, then wasm-opt. The modules
// are processed side by side, and each only if its input has changed. The arguments are the Cargo profile and the
// crates. wasm-opt runs only with `--optimise`.

import { execFile } from 'node:child_process';
import { mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs, promisify } from 'node:util';
import { root } from '../run/command.mjs';
import { once } from '../run/stamp.mjs';
import { wasmTool } from '../run/wasm_tools.mjs';
import { moduleFiles } from './module_files.mjs';
import { stampModule } from './module_stamp.mjs';

const { values, positionals } = parseArgs({ options: { optimise: { type: 'boolean' } }, allowPositionals: true });
const [profile, ...crates] = positionals;
const folder = join(root, 'web/engine');

const WASM_OPT = 'node_modules/binaryen/bin/wasm-opt';

/**
 * rustc has optimised the code, and these passes only make it pack better. `-Oz` would take five times as long, for a
 * packed engine that is 0.3 % smaller.
 */
const passes = [
  // Instances of one generic function become neighbours, and functions that call each other get similar indexes.
  '--reorder-functions-by-name',
  '--duplicate-function-elimination',
  '--remove-unused-module-elements',
  '--reorder-locals',
  // These levels add no pass. They let wasm-opt keep values on the stack when it writes the module.
  '--optimize-level=2',
  '--shrink-level=2',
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

/** @param {string} name @param {string} compiled */
async function bind(name, compiled) {
  rmSync(join(root, moduleFiles(name).optimisedStamp), { force: true });
  // The page starts a fresh instance of the engine when one has panicked.
  const glue = name === 'engine' ? ['--experimental-reset-state-function'] : [];
  await run(wasmTool('wasm-bindgen'), ['--target', 'web', ...glue, '--out-dir', folder, '--out-name', name, compiled]);
  hideRawTypes(name);
  stampModule(name, compiled);
  if (name !== 'engine') return;
  // The page's own `engine.ts` wraps these.
  for (const suffix of ['js', 'd.ts']) renameSync(join(folder, `engine.${suffix}`), join(folder, `glue.${suffix}`));
}

mkdirSync(folder, { recursive: true });
await Promise.all(
  crates.map(async (crate) => {
    const name = crate === 'bindings' ? 'engine' : crate.replace('_bindings', '');
    const compiled = `target/wasm32-unknown-unknown/${profile}/${crate}.wasm`;
    const inputs = [compiled, 'package-lock.json', 'tools/build/finish_modules.mjs', 'tools/build/module_stamp.mjs'];
    const { module, builtStamp, optimisedStamp } = moduleFiles(name);
    await once(builtStamp, inputs, () => bind(name, compiled));
    if (!values.optimise) return;
    await once(optimisedStamp, [builtStamp], async () => {
      await run(process.execPath, [WASM_OPT, ...passes, ...features, module, '-o', module]);
    });
  }),
);
