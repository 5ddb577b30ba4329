// @ts-check
// `npm run test:long`: the seeded tests with their full counts. Arguments select the commands that contain them.

import { availableParallelism } from 'node:os';
import { requireChromium } from './run/chromium_setup.mjs';
import { Stop, script } from './run/command.mjs';
import { complainIfNoTestRan, LONG_RUNS } from './run/long_runs.mjs';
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
  const unmatched = words.find((word) => !LONG_RUNS.some((command) => command.includes(word)));
  if (unmatched !== undefined)
    throw new Stop(`No long run matches "${unmatched}". tools/run/long_runs.mjs lists them.`);
  const commands = LONG_RUNS.filter((command) => words.length === 0 || words.some((word) => command.includes(word)));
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
