// @ts-check
// The names that the manual of a release has shown are still there. The programs in fixtures/released_programs check
// their types, and core/element_docs.test.ts ties the element's manifest to its code.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'vitest';
import { Cluster } from '../../engine/library.js';

const readJson = (/** @type {string} */ file) => JSON.parse(readFileSync(file, 'utf8'));
const released = readJson('web/test/fixtures/released_names.json');

/** @param {string[]} names @param {string[]} current */
function assertIncluded(names, current) {
  const missing = names.filter((name) => !current.includes(name));
  assert.deepEqual(missing, []);
}

test.each(Object.entries(released.element))('the element has its documented %s', (kind, names) => {
  /** @type {{ name: string }[]} */
  const declared = readJson('web/package/custom-elements.json').modules[0].declarations[0][kind];
  const current = declared.map(({ name }) => name);
  assertIncluded(names, current);
});

test('the package has its documented entry points and command', () => {
  const { exports, bin } = readJson('package.json');
  assertIncluded(released.entries, Object.keys(exports));
  assertIncluded(released.commands, Object.keys(bin));
});

test('the library has its documented methods', () => {
  assertIncluded(released.library, Object.getOwnPropertyNames(Cluster.prototype));
});
