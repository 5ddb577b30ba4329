// @ts-check
// What the tests are, and which of them `npm test` runs. checks.mjs turns this into commands.

import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './command.mjs';

/**
 * `playground` is what `npm test` runs, and `rest` is everything else. No test is in both.
 * @typedef {'playground' | 'rest'} Share
 */

/** The files of web/test/core that `npm test` runs. A new file is in the rest until it is added here. */
const PLAYGROUND_FILES = [
  // The controls, playback and the stage, with the real engine but without a browser.
  ...[
    'acting',
    'board_pacer',
    'branches',
    'caption_place',
    'captions',
    'first_acts',
    'frames',
    'free_play',
    'grouping',
    'handover',
    'link',
    'menu',
    'narration_holds',
    'opened_links',
    'overview',
    'pacing',
    'schedule',
    'stage_notes',
    'stage_scene',
    'store',
    'story_input',
    'text',
    'time_bar',
    'timeline',
  ].map((name) => `${name}.test.ts`),
  // The shipped engine against the native one.
  'digests.test.mjs',
  // The built page and the README's embed in Chromium.
  ...['acting', 'element', 'example', 'first_story', 'keys', 'link', 'playground', 'readme', 'stage'].map(
    (name) => `${name}.browser.test.mjs`,
  ),
].map((file) => `web/test/core/${file}`);

/** The last lines of `npm test`. */
export const LEFT_OUT = `These were the playground's tests. They leave out Clippy and the type checker, the narration's
property tests, the unit tests of every crate but replication, the page's finer points and the checks of every scene,
earlier releases, the command line, the optional features, the site, the npm package, the planner and the lab.
\`npm run test:rest\` runs those, and \`npm run test:all\` runs everything.`;

/**
 * Cargo's integration tests, by the name of the program. In scenario, view and explain it is called `all`.
 * @type {{ name: string, owner: string, share: Share }[]}
 */
export const TEST_PROGRAMS = [
  { name: 'all', owner: 'core', share: 'playground' },
  { name: 'console', owner: 'core', share: 'playground' },
  { name: 'fuzz', owner: 'core', share: 'playground' },
  { name: 'runs', owner: 'core', share: 'playground' },
  { name: 'cli', owner: 'core', share: 'rest' },
  { name: 'paste', owner: 'extras', share: 'rest' },
  { name: 'planner', owner: 'extras', share: 'rest' },
  { name: 'conformance', owner: 'extras', share: 'rest' },
  { name: 'real_kafka', owner: 'extras', share: 'rest' },
];

/** These tests of the programs called `all` belong to the rest, because they take most of those programs' time. */
export const SLOW_MODULE = 'narration::';

/**
 * The crates that have unit tests. Cargo.toml optimises some of them, for the sake of the integration tests.
 * @type {{ name: string, owner: string, share: Share, isOptimised?: boolean }[]}
 */
export const UNIT_TESTED_CRATES = [
  { name: 'replication', owner: 'core', share: 'playground', isOptimised: true },
  { name: 'simulation', owner: 'core', share: 'rest', isOptimised: true },
  { name: 'scenario', owner: 'core', share: 'rest', isOptimised: true },
  { name: 'byte_size', owner: 'core', share: 'rest' },
  { name: 'kafka_tools', owner: 'core', share: 'rest' },
  { name: 'view', owner: 'core', share: 'rest' },
  { name: 'cli', owner: 'core', share: 'rest' },
  { name: 'lab', owner: 'extras', share: 'rest' },
  { name: 'real_kafka', owner: 'extras', share: 'rest' },
];

/** The ending of a test file's name says what runs it. */
export const RUNNERS = {
  vitest: /\.test\.ts$/,
  node: /(?<!\.browser)\.test\.mjs$/,
  chromium: /\.browser\.test\.mjs$/,
};

/**
 * The test files in a folder of web/test.
 * @param {string} folder
 * @param {RegExp} runner
 * @param {Share[]} shares
 */
export function testFiles(folder, runner, shares) {
  const found = readdirSync(join(root, 'web/test', folder)).map((file) => `web/test/${folder}/${file}`);
  // A listed file that has been renamed must fail, instead of moving to the rest unnoticed.
  const listed = PLAYGROUND_FILES.filter((file) => file.startsWith(`web/test/${folder}/`));
  const rest = found.filter((file) => !listed.includes(file));
  const chosen = [...(shares.includes('playground') ? listed : []), ...(shares.includes('rest') ? rest : [])];
  return chosen.filter((file) => runner.test(file));
}
