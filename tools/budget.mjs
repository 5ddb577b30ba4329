// @ts-check
// `npm run budget` measures engine and page against their targets; docs/performance.md has the method.
// A section is a file in tools/bench/budget that exports `figures`. It is imported only once the npm packages are
// installed.

import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { table } from './bench/budget/report.mjs';
import { build } from './build.mjs';
import { requireChromium } from './run/chromium_setup.mjs';
import { must, root, Stop, script } from './run/command.mjs';
import { setup } from './run/setup.mjs';

/**
 * @typedef {{ folder: string, isOurs: boolean, allSizes: boolean }} Build A checkout in which `npm run build` has run.
 */

const sections = [
  'bytes',
  'step',
  'engine',
  'library',
  'cli',
  'start',
  'actions',
  'frames',
  'idle',
  'running',
  'busy',
  'why',
  'opening',
  'planner',
  'loss',
  'memory',
  'essay',
  'build',
];
/** These come out the same every time, so one round is enough. */
const repeatable = ['bytes', 'memory'];

const usage = `npm run budget -- [SECTION…] [--against FOLDER] [--all-sizes] [--rounds N] [--no-build]
npm run budget -- --check

SECTION           ${sections.join(', ')}; by default all but build, which takes minutes
--against FOLDER  also measure another checkout, which must be built, and print ratios
--all-sizes       measure the other checkout at the largest sizes too, which may take minutes each
--rounds N        how often each build is measured; 3 by default
--no-build        measure dist as it is
--check           check the last build against the ceilings in web/budget.json`;

await script(async () => {
  const { values, positionals } = commandLine();
  if (values.help) return console.log(usage);
  if (values.check) return check();
  const rounds = Number(values.rounds);
  if (!Number.isInteger(rounds) || rounds < 1) throw new Stop(`--rounds ${values.rounds}: expected an integer ≥ 1`);
  const unknown = positionals.find((name) => !sections.includes(name));
  if (unknown !== undefined) throw new Stop(`There is no section "${unknown}".\n\n${usage}`);
  // npm runs scripts in the top folder, and names the folder in which it was called.
  const other = values.against === undefined ? null : built(resolve(process.env.INIT_CWD ?? '.', values.against));
  const wanted = positionals.length > 0 ? positionals : sections.filter((name) => name !== 'build');
  if (!values['no-build']) {
    setup({ tests: true });
    await requireChromium('pages');
    build();
    if (wanted.includes('cli') || wanted.includes('planner')) must('cargo', ['build', '--release', '-p', 'cli']);
  }
  for (const name of wanted) {
    await measure(name, repeatable.includes(name) ? 1 : rounds, other, values['all-sizes'] === true);
  }
});

function commandLine() {
  try {
    return parseArgs({
      allowPositionals: true,
      options: {
        against: { type: 'string' },
        rounds: { type: 'string', default: '3' },
        'no-build': { type: 'boolean' },
        'all-sizes': { type: 'boolean' },
        check: { type: 'boolean' },
        help: { type: 'boolean' },
      },
    });
  } catch (error) {
    throw new Stop(`${error instanceof Error ? error.message : error}\n\n${usage}`);
  }
}

/** @param {string} folder */
function built(folder) {
  const missing = ['dist/index.html', 'web/engine/glue.js'].find((file) => !existsSync(join(folder, file)));
  if (missing !== undefined) throw new Stop(`${folder} has no ${missing}. Run \`npm run build\` there first.`);
  return folder;
}

/** @param {string} name @param {number} rounds @param {string | null} other @param {boolean} allSizes */
async function measure(name, rounds, other, allSizes) {
  const { figures } = await import(`./bench/budget/${name}.mjs`);
  const builds = [
    { folder: built(root), isOurs: true, allSizes: true },
    ...(other === null ? [] : [{ folder: other, isOurs: false, allSizes }]),
  ];
  /** @type {Record<'ours' | 'theirs', import('./bench/budget/report.mjs').Figure[][]>} */
  const { ours, theirs } = { ours: [], theirs: [] };
  for (let round = 0; round < rounds; round++) {
    // They take turns to go first, so that a machine that speeds up or slows down favours neither.
    for (const one of builds.reverse()) (one.isOurs ? ours : theirs).push(await figures(one));
  }
  console.log(`${table(name.toUpperCase(), ours, theirs).join('\n')}\n`);
}

async function check() {
  const bytes = await import('./bench/budget/bytes.mjs');
  const violations = bytes.violations();
  for (const violation of violations) console.error(violation);
  if (violations.length > 0) throw new Stop('If this is intended, change web/budget.json and say why in the commit.');
}
