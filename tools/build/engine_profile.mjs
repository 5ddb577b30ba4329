// @ts-check
// How Cargo compiles the engine to WebAssembly. The profiles themselves are in Cargo.toml.

import { join } from 'node:path';
import { cargoHome, output, root } from '../run/command.mjs';

/** Vector instructions copy a struct in half as many steps. Vectorised loops would only add code. */
const simd = ['-Ctarget-feature=+simd128', '-Cno-vectorize-loops', '-Cno-vectorize-slp'];

/**
 * These options are internal to LLVM, and another compiler may reject them. So each stands here only if it saves 1 % of
 * the packed engine by itself.
 */
const llvmOptions = [
  // No function whose stack frame is over 16 bytes is inlined. Saves 3 %.
  '-Cllvm-args=-inline-max-stacksize=16',
  // No loop strength reduction, which gives loops more counters. Saves 1.5 %.
  '-Cllvm-args=-disable-lsr',
];

/** Paths that do not depend on where this machine keeps things, so that everybody ships the same bytes. */
function remapped() {
  // Where rustup's component `rust-src` is installed, the compiler names its files instead of the library's own paths.
  const librarySource = join(output('rustc', ['--print', 'sysroot']) ?? '', 'lib/rustlib/src/rust');
  const commit = output('rustc', ['-vV'])?.match(/^commit-hash: (\w+)/m)?.[1];
  const prefixes = [
    `${join(cargoHome, 'registry/src')}=/crates`,
    `${root}=/highwater/`,
    `${librarySource}=/rustc/${commit}`,
  ];
  return prefixes.map((prefix) => `--remap-path-prefix=${prefix}`);
}

/**
 * The name of the Cargo profile, and the environment to build it in. The quick engine behaves like the shipped one.
 * `HIGHWATER_QUICK=1` chooses it for any command.
 * @param {boolean} quick
 */
export function engineProfile(quick) {
  const env = { CARGO_TARGET_DIR: join(root, 'target') };
  if (quick || process.env.HIGHWATER_QUICK === '1') return { name: 'quick', env };
  const flags = [...remapped(), ...simd, ...llvmOptions];
  return { name: 'wasm', env: { ...env, CARGO_ENCODED_RUSTFLAGS: flags.join('\x1f') } };
}
