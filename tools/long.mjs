// @ts-check
// `npm run test:long`: the seeded tests with their full counts. The commands come from the table of long runs in
// web/test/README.md, so that what is documented is what runs. Arguments select the commands that contain them.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root, Stop, script } from './run/command.mjs';
import { setUpChromium, setup } from './run/setup.mjs';
import { report, runOnEachCore, runSteps } from './run/steps.mjs';

/** A table cell that holds variables and a command. */
const LONG_RUN = /\| `((?:HIGHWATER_\w+=\S+ )+)([^`]+)` \|/g;

const build = { name: 'Build', lane: 'node', command: 'node tools/build.mjs' };
const compile = { name: 'Rust tests compile', lane: 'cargo', command: 'cargo long --no-run' };

/** @param {{ command: string }} step */
const preparationOf = ({ command }) => (command.startsWith('cargo') ? compile : build);

/** @param {RegExpMatchArray} cell @returns {import('./run/steps.mjs').Task} */
function stepOf([, variables = '', command = '']) {
  const env = Object.fromEntries(
    variables
      .trim()
      .split(' ')
      .map((pair) => pair.split('=')),
  );
  return { name: variables + command, command, env };
}

await script(async () => {
  const words = process.argv.slice(2);
  const steps = [...readFileSync(join(root, 'web/test/README.md'), 'utf8').matchAll(LONG_RUN)]
    .map(stepOf)
    .filter(({ name }) => words.length === 0 || words.some((word) => name.includes(word)));
  if (steps.length === 0) throw new Stop(`No long run matches "${words.join(' ')}". web/test/README.md lists them.`);
  setup();
  if (steps.some(({ command }) => command.includes('.browser.'))) setUpChromium({ driver: false });
  const prepared = await runSteps([...new Set(steps.map(preparationOf))], {});
  report(prepared.every(({ passed }) => passed) ? [...prepared, ...(await runOnEachCore(steps))] : prepared);
});
