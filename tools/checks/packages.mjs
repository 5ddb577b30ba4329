// @ts-check
// The project is built on these seven packages. Each must be a dependency of the bindings, and be named in their code:
// in the product's own source, except for the test framework.

import { files, read, report } from './files.mjs';

const inProduct = ['wasm-bindgen', 'web-sys', 'js-sys', 'serde', 'serde-wasm-bindgen', 'console_error_panic_hook'];
const inTests = ['wasm-bindgen-test'];

const manifest = 'crates/bindings/Cargo.toml';
const tests = 'crates/bindings/src/in_browser.rs';
const product = files('crates/bindings/src').filter((file) => file !== tests);
const tables = read(manifest).split(/^(?=\[)/m);

report([
  ...inProduct.flatMap((name) => problems(name, 'dependencies', product)),
  ...inTests.flatMap((name) => problems(name, 'dev-dependencies', [tests])),
]);

/** @param {string} name @param {string} table @param {string[]} sources */
function problems(name, table, sources) {
  const listed = tables.find((text) => text.startsWith(`[${table}]`)) ?? '';
  if (!new RegExp(`^${name}[ .]`, 'm').test(listed)) return [`${manifest}: ${name} is missing from [${table}]`];
  const path = new RegExp(`\\b${name.replaceAll('-', '_')}::`);
  const isUsed = sources.some((file) => path.test(read(file).replace(/\/\/.*$/gm, '')));
  return isUsed ? [] : [`crates/bindings: no code uses ${name}`];
}
