// Builds the engine as WebAssembly into web/engine and the page into dist, a static site that works from any path.

import { createHash } from 'node:crypto';
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { must, root, script } from './command.mjs';
import { keepsEngine, setup, wasmTools } from './setup.mjs';

const node = process.execPath;
/** While working on the engine: an incremental build without `wasm-opt`. It behaves like the shipped module. */
const quick = process.env.HIGHWATER_QUICK === '1';
const profile = quick ? 'quick' : 'release';
const compiled = (crate) => `target/wasm32-unknown-unknown/${profile}/${crate}.wasm`;
/**
 * The split goes by function name, so names are kept and functions are neither inlined nor merged. That also packs better, and
 * so does sorting by name, which brings similar functions together.
 */
const enginePasses = [
  '--debuginfo',
  '--skip-pass=duplicate-function-elimination',
  '--skip-pass=inlining-optimizing',
  '-O2',
  '--reorder-functions-by-name',
];
const modules = [
  // The page starts a fresh instance of the engine when one has stopped on a mistake of ours.
  { name: 'engine', crate: 'bindings', glue: ['--experimental-reset-state-function'], passes: enginePasses },
  // Fetched only for Your cluster, so a quick pass of the optimiser is enough.
  { name: 'planner', crate: 'planner_bindings', glue: [], passes: ['-O1'] },
];

/** What every browser of the last years has. `--all-features` would write modules that do not load. */
const features = [
  '--enable-bulk-memory',
  '--enable-nontrapping-float-to-int',
  '--enable-sign-ext',
  '--enable-mutable-globals',
  '--enable-reference-types',
  '--enable-multivalue',
];

/** What is called from many places stays a call: a tenth less module for a tenth of the speed. */
const inlining = '-Cllvm-args=-inline-threshold=40';

export function buildEngine() {
  must(
    'cargo',
    [
      'build',
      '--profile',
      profile,
      '--lib',
      ...modules.flatMap(({ crate }) => ['-p', crate]),
      '--target',
      'wasm32-unknown-unknown',
    ],
    {
      CARGO_TARGET_DIR: join(root, 'target'),
      CARGO_ENCODED_RUSTFLAGS: [...remapped(), inlining].join('\x1f'),
    },
  );
  const wasm = Buffer.concat(modules.map(({ crate }) => readFileSync(join(root, compiled(crate)))));
  const hash = createHash('sha256')
    .update(wasm)
    .update(readFileSync(join(root, 'package-lock.json')))
    .update(readFileSync(join(root, 'tools/split_engine.mjs')))
    .update(readFileSync(join(root, 'tools/deferred_modules.mjs')))
    .update(JSON.stringify(modules))
    .digest('hex');
  const stamp = join(root, 'web/engine/.built-from');
  if (existsSync(stamp) && readFileSync(stamp, 'utf8') === hash) return;

  rmSync(join(root, 'web/engine'), { recursive: true, force: true });
  mkdirSync(join(root, 'web/engine'));
  for (const { name, crate, glue, passes } of modules) {
    const output = ['--out-dir', 'web/engine', '--out-name', name];
    must(join(wasmTools, 'wasm-bindgen'), ['--target', 'web', ...glue, ...output, compiled(crate)]);
    const module = `web/engine/${name}_bg.wasm`;
    const optimise = ['node_modules/binaryen/bin/wasm-opt', ...passes, '--low-memory-unused', ...features];
    if (!quick) must(node, [...optimise, module, '-o', module]);
  }
  must(node, ['tools/split_engine.mjs']);
  writeFileSync(stamp, hash);
}

/** Names that do not depend on where this machine keeps things, so that everybody gets the same bytes. */
function remapped() {
  const cargo = process.env.CARGO_HOME ?? join(homedir(), '.cargo');
  return [`--remap-path-prefix=${join(cargo, 'registry/src')}=/crates`, `--remap-path-prefix=${root}=/highwater/`];
}

export function buildPage() {
  must(node, ['node_modules/vite/bin/vite.js', 'build', '--config', 'web/vite.config.mjs', '--logLevel', 'warn']);
}

export function build() {
  if (!keepsEngine) buildEngine();
  buildPage();
  // The browser tests of the bindings load the element, and their runner serves only that crate's folder.
  cpSync(join(root, 'dist'), join(root, 'crates/bindings/dist'), { recursive: true });
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) {
  await script(() => {
    setup();
    build();
    console.log('Built dist: copy it to any path of any web server.');
  });
}
