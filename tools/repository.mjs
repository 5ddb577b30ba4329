// @ts-check
// `node tools/repository.mjs URL` sets the repository's address in package.json, from which every build takes it.
// It also writes the links in README.md, which no build touches. Without an address it does only that.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { addressesOf } from '../web/src/link/project_addresses.mjs';
import { projectManifest, withLinks } from './build/published.mjs';
import { root, Stop, script } from './run/command.mjs';

/** @param {import('../web/src/link/project_addresses.mjs').Manifest} manifest */
function addressesOrStop(manifest) {
  try {
    return addressesOf(manifest);
  } catch (error) {
    throw new Stop(/** @type {Error} */ (error).message);
  }
}

await script(() => {
  const [typed = projectManifest.repository ?? ''] = process.argv.slice(2);
  const addresses = addressesOrStop({ ...projectManifest, repository: typed });
  const manifest = { ...projectManifest, repository: addresses?.repository ?? '' };
  writeFileSync(join(root, 'package.json'), `${JSON.stringify(manifest, null, 2)}\n`);
  const readme = join(root, 'README.md');
  writeFileSync(readme, withLinks(readFileSync(readme, 'utf8'), manifest));
  if (addresses === null) console.log('No repository is set. Usage: node tools/repository.mjs URL');
  for (const [name, address] of Object.entries(addresses ?? {})) if (address) console.log(`${name}: ${address}`);
});
