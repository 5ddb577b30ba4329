// @ts-check
// The optimised module loads and runs, which catches optimiser output that runtimes reject, and every place that names
// the version agrees with it.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'vitest';
import { manualSources } from '../../../extras/site/manual/sources.mjs';
import { startEngine } from '../engine/shipped.mjs';

const read = (/** @type {string} */ file) => readFileSync(file, 'utf8');
const { version } = JSON.parse(read('package.json'));

test('the shipped engine tells the version of this repository', () => {
  assert.equal(startEngine().engineVersion(), version);
});

test('the manifests, the lock files and the file names in the manual have that version', () => {
  const npmLock = JSON.parse(read('package-lock.json'));
  const manual = ['README.md', ...manualSources.filter((file) => file !== 'CHANGELOG.md')];
  /** @type {(file: string, pattern: RegExp) => string[][]} */
  const versionsIn = (file, pattern) => [...read(file).matchAll(pattern)].map(([, found = '']) => [file, found]);
  const places = [
    ['package-lock.json', npmLock.version],
    ['package-lock.json', npmLock.packages[''].version],
    ...versionsIn('Cargo.toml', /^version = "(.*)"/gm),
    // The workspace's own crates have no source.
    ...versionsIn('Cargo.lock', /^version = "(.*)"\r?\n(?!source)/gm),
    ...manual.flatMap((file) => versionsIn(file, /(?:highwater[a-z-]*-|tag v|main v)(\d+\.\d+\.\d+)/g)),
  ];
  assert.ok(places.length > 20);
  assert.deepEqual(
    places.filter(([, found]) => found !== version),
    [],
  );
});
