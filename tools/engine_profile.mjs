// @ts-check
// How Cargo compiles the engine to WebAssembly. The build and the bindings' tests use the same settings, and so share the libraries.

import { homedir } from 'node:os';
import { join } from 'node:path';
import { output, root } from './command.mjs';

/** While working on the engine: an incremental build without `wasm-opt`. It behaves like the shipped module. */
const quick = process.env.HIGHWATER_QUICK === '1';
export const profile = quick ? 'quick' : 'wasm';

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

/** These optimisations add locals or repeat instructions, and in WebAssembly gain little time. */
const plainCode = [
  '-disable-lsr', // Strength reduction in loops.
  '-rotation-max-header-size=0', // A second copy of a loop's condition.
  '-disable-machine-cse', // Constants and addresses kept in locals.
  '-disable-machine-licm',
  '-enable-pre=false', // Partial redundancy elimination.
  '-enable-load-pre=false',
].map((option) => `-Cllvm-args=${option}`);

/** A copy that needs more than one store becomes `memory.copy`. tools/rewrite/small_copies.mjs makes those fast again. */
const shortCopies = '-Cllvm-args=-max-store-memcpy=1';

/** Vector instructions copy a struct in half as many steps. Vectorised loops would only add code. */
const simd = ['-Ctarget-feature=+simd128', '-Cno-vectorize-loops', '-Cno-vectorize-slp'];

/** Names that do not depend on where this machine keeps things, so that everybody ships the same bytes. */
function remapped() {
  const cargo = process.env.CARGO_HOME ?? join(homedir(), '.cargo');
  // Where rustup's component `rust-src` is installed, the compiler names its files in place of the standard library's own paths.
  const librarySource = join(output('rustc', ['--print', 'sysroot']) ?? '', 'lib/rustlib/src/rust');
  const commit = output('rustc', ['-vV'])?.match(/^commit-hash: (\w+)/m)?.[1];
  const prefixes = [
    `${join(cargo, 'registry/src')}=/crates`,
    `${root}=/highwater/`,
    `${librarySource}=/rustc/${commit}`,
  ];
  return prefixes.map((prefix) => `--remap-path-prefix=${prefix}`);
}

const shippedOnly = [...remapped(), ...simd, smallFrames, ...plainCode, shortCopies];

export const cargoEnv = {
  CARGO_TARGET_DIR: join(root, 'target'),
  CARGO_ENCODED_RUSTFLAGS: [...(quick ? [] : shippedOnly), ...codeSize].join('\x1f'),
};
