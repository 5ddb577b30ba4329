// `npm run test:docs` tries the packed element in site generators, bundlers and the type checkers of frameworks. It is
// not part of `test:all`, because those have to be installed first. `npm run test:docs -- hugo quarto` runs the tests
// with these names.

import { build } from './build.mjs';
import { requireChromium } from './run/chromium_setup.mjs';
import { run, Stop, script, vitest } from './run/command.mjs';
import { setup } from './run/setup.mjs';

await script(async () => {
  setup({ tests: true });
  await requireChromium('pages');
  build();
  const names = process.argv.slice(2).join('|');
  if (!run(process.execPath, [...vitest('docs'), ...(names ? [`--testNamePattern=${names}`] : [])])) {
    throw new Stop('The package does not work in every tool.');
  }
});
