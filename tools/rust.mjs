// @ts-check
// The native Rust steps of `npm test`. One compilation serves the lints and the tests: see rustc_for_tests.sh.
//
//   node tools/rust.mjs compile    builds the tests, and fails on any warning
//   node tools/rust.mjs test       runs them; further arguments go to `cargo test`

import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { must, root, Stop, script } from './command.mjs';

const env = {
  RUSTC_WORKSPACE_WRAPPER: join(root, 'tools/rustc_for_tests.sh'),
  // Cargo locks its folder. With a folder of their own, these steps run beside the WebAssembly build.
  CARGO_TARGET_DIR: join(root, 'target/tests'),
};
// tools/wasm_pack.mjs lints and tests `bindings`. Its tests need a browser, so a native build of it would run nothing.
const packages = ['--workspace', '--exclude', 'bindings', '--features', 'cli/lab'];
// Without `--tests`, rustdoc would parse every crate once more to find that it has no doc tests.
const cargoTest = ['test', '--locked', ...packages, '--tests', '--no-fail-fast'];

/** Warnings are read from Cargo's report and not denied, so that the tests can still run. */
function compile() {
  const { status, stdout } = spawnSync('cargo', [...cargoTest, '--no-run', '--message-format=json'], {
    cwd: root,
    env: { ...process.env, ...env },
    encoding: 'utf8',
    maxBuffer: 1 << 28,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const diagnostics = (stdout ?? '')
    .split('\n')
    .filter((line) => line.startsWith('{"reason":"compiler-message"'))
    .map((line) => JSON.parse(line).message.rendered);
  // A crate is compiled with and without its tests, and each time gets the compiler's own warnings.
  for (const diagnostic of new Set(diagnostics)) console.error(diagnostic);
  if (status !== 0) throw new Stop('The Rust code does not compile.');
  if (diagnostics.length > 0) throw new Stop('The Rust code has warnings.');
}

await script(() => {
  const [command, ...rest] = process.argv.slice(2);
  if (command === 'compile') compile();
  else if (command === 'test') must('cargo', [...cargoTest, ...rest], env);
  else throw new Stop('Usage: node tools/rust.mjs compile|test');
});
