// @ts-check
// `npm run test:long`: the seeded tests with their full counts. The commands come from the table of long runs in
// web/test/README.md, so that what is documented is what runs. Arguments select the commands that contain them.

import { readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { requireChromium } from './run/chromium_setup.mjs';
import { root, Stop, script } from './run/command.mjs';
import { complainIfNoTestRan, LONG_RUNS_PAGE, longRuns } from './run/long_runs.mjs';
import { setup } from './run/setup.mjs';
import { printSummary, runStep } from './run/steps.mjs';

/** Each command keeps one core busy. Whenever a core becomes free, the next one starts. @param {string[]} commands */
function runOnEachCore(commands) {
  // The workers share one iterator, so each command is taken once.
  const queue = commands.values();
  const work = async () => {
    for (const command of queue) await runStep([command, command], complainIfNoTestRan);
  };
  return Promise.all(Array.from({ length: availableParallelism() }, work));
}

await script(async () => {
  const words = process.argv.slice(2);
  const all = longRuns(readFileSync(join(root, LONG_RUNS_PAGE), 'utf8'));
  const unmatched = words.find((word) => !all.some((command) => command.includes(word)));
  if (unmatched !== undefined) throw new Stop(`No long run matches "${unmatched}". ${LONG_RUNS_PAGE} lists them.`);
  const commands = all.filter((command) => words.length === 0 || words.some((word) => command.includes(word)));
  const uses = (/** @type {string} */ program) => commands.some((command) => command.includes(` ${program} `));
  setup();
  if (uses('playwright')) await requireChromium('fonts');
  const prepared = await Promise.all([
    !uses('npx') || runStep(['build', 'node tools/build.mjs']),
    !uses('cargo') || runStep(['rust:compile', 'cargo long --no-run']),
  ]);
  if (prepared.every(Boolean)) await runOnEachCore(commands);
  printSummary();
});
