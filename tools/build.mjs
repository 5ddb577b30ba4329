// Builds the engine as WebAssembly into web/engine and the page into dist, a static site that works from any path.

import { writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { must, root, script } from './command.mjs';
import { course } from './course.mjs';
import { keepsEngine, setup } from './setup.mjs';
import { shippedStories } from './shipped_stories.mjs';
import { buildWasmTools, startWasmBindgenBuild } from './wasm_tools.mjs';

const node = process.execPath;
/** While working on the engine: an incremental build without `wasm-opt`. It behaves like the shipped module. */
const quick = process.env.HIGHWATER_QUICK === '1';
const profile = quick ? 'quick' : 'wasm';

/** Little inlining and no unrolled loops, also in the crates that are not optimised for size alone. */
const codeSize = [
  '-inlinedefault-threshold=15',
  '-inlinehint-threshold=100',
  '-unroll-threshold=0',
  '-unroll-partial-threshold=0',
].map((option) => `-Cllvm-args=${option}`);

/**
 * LLVM inlines a function with one caller whatever its size. The large stack frames that result have many different offsets
 * and locals, and compress badly. So a function whose frame has more bytes than this is not inlined.
 */
const smallFrames = '-Cllvm-args=-inline-max-stacksize=32';

/** Vector instructions copy a struct in half as many steps. Vectorised loops would only add code. */
const simd = ['-Ctarget-feature=+simd128', '-Cno-vectorize-loops', '-Cno-vectorize-slp'];

export function buildEngine() {
  startWasmBindgenBuild();
  const crates = ['-p', 'bindings', '-p', 'planner_bindings', '-p', 'loss_bindings'];
  must('cargo', ['build', '--profile', profile, '--lib', ...crates, '--target', 'wasm32-unknown-unknown'], {
    CARGO_TARGET_DIR: join(root, 'target'),
    CARGO_ENCODED_RUSTFLAGS: [...(quick ? [] : [...remapped(), ...simd, smallFrames]), ...codeSize].join('\x1f'),
  });
  buildWasmTools();
  must(node, ['tools/finish_modules.mjs', profile]);
}

/** Names that do not depend on where this machine keeps things, so that everybody ships the same bytes. */
function remapped() {
  const cargo = process.env.CARGO_HOME ?? join(homedir(), '.cargo');
  return [`--remap-path-prefix=${join(cargo, 'registry/src')}=/crates`, `--remap-path-prefix=${root}=/highwater/`];
}

export function buildPage() {
  writeFileSync(join(root, 'web/engine/stories.json'), JSON.stringify(shippedStories()));
  writeFileSync(join(root, 'web/engine/course.json'), JSON.stringify(course()));
  must(node, ['node_modules/vite/bin/vite.js', 'build', '--config', 'web/vite.config.mjs', '--logLevel', 'warn']);
}

export function build() {
  if (!keepsEngine) buildEngine();
  buildPage();
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) {
  await script(() => {
    setup();
    build();
    console.log('Built dist: copy it to any path of any web server.');
  });
}
