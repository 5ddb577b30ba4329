// `node web/test/golden/bless.mjs` records the scenes' texts, the library's states and the pictures anew, from the last
// build. It is a part of `npm run bless`. Look at what has changed before you commit.

import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { openSite } from '../browser/site.mjs';
import { storedFile } from './picture.mjs';
import { takeAll } from './shots.mjs';

execFileSync(
  process.execPath,
  ['node_modules/vitest/vitest.mjs', 'run', 'scenes/golden', 'library_states', '--update'],
  {
    stdio: 'inherit',
  },
);

const site = await openSite();
try {
  await takeAll(site, (name, bytes) => writeFileSync(`web/test/golden/pictures/${name}.png`, storedFile(bytes)));
} finally {
  await site.close();
}
