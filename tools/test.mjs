// @ts-check
// `npm test`: every check, each with its outcome and time. `npm test -- PART…` runs some of them, and `npm run check`
// the quick ones. A part is an owner or a kind; tools/run/checks.mjs lists both.

import { delimiter, join } from 'node:path';
import { chosenSteps } from './run/checks.mjs';
import { root, script } from './run/command.mjs';
import { setUpChromium, setup } from './run/setup.mjs';
import { report, runSteps } from './run/steps.mjs';

await script(async () => {
  const steps = chosenSteps(process.argv.slice(2));
  setup({ tests: true });
  const runs = (/** @type {string} */ file) => steps.some(({ command }) => command.includes(file));
  if (runs('wasm_pack') || runs('.browser.test')) setUpChromium({ driver: true });
  const env = {
    PATH: [join(root, 'node_modules/.bin'), process.env.PATH].join(delimiter),
    HIGHWATER_TEST_TOOLS: runs('wasm_pack') ? '1' : undefined,
    // A build machine compiles once, so it would never read the incremental cache.
    ...(process.env.CI ? { CARGO_INCREMENTAL: '0' } : {}),
  };

  report(await runSteps(steps, env));
});
