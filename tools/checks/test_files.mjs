// @ts-check
// Checks that a runner finds every test, because a test that nothing runs would look like one that passes.

import { basename, dirname } from 'node:path';
import { crates, PLAYGROUND_RUST } from '../run/rust_tests.mjs';
import { files, read, report } from './files.mjs';

/** What vitest.config.mjs and playwright.config.mjs include between them. */
const WEB_TEST = /^web\/test\/(?:(?!docs\/|release\/|webdriver\/)\w+\/\w+\.test\.ts|\w+\/[\w.]+\.test\.mjs)$/;

const strayWebTests = files().filter((file) => /\.(test|spec)\.\w+$/.test(file) && !WEB_TEST.test(file));

const sources = files('crates', 'extras').filter((file) => file.endsWith('.rs'));

/** @param {string} file @returns {boolean} */
function isRunByCargo(file) {
  const manifest = file.replace(/\/(src|tests)\/.*/, '/Cargo.toml');
  const targets = crates.find(({ manifest_path }) => manifest_path.endsWith(manifest))?.targets ?? [];
  if (file.startsWith('crates/library/src/')) return 'rust:library' in PLAYGROUND_RUST.tests;
  if (file.includes('/src/')) return targets.some(({ kind, test }) => test && kind.includes('lib'));
  if (targets.some(({ src_path, test }) => test && src_path.endsWith(file))) return true;
  const parent = [`${dirname(file)}.rs`, `${dirname(file)}/main.rs`].find((one) => sources.includes(one));
  return parent !== undefined && read(parent).includes(`mod ${basename(file, '.rs')};`) && isRunByCargo(parent);
}

const strayRustTests = sources.filter(
  (file) => /\/(src|tests)\//.test(file) && read(file).includes('#[test]') && !isRunByCargo(file),
);

report(
  [...strayWebTests, ...strayRustTests].map(
    (file) => `${file}: nothing runs this test. docs/contributing.md says where tests belong.`,
  ),
);
