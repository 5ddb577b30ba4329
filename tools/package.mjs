// @ts-check
// `npm run package` makes the npm package of the element in dist-package and packs it. Nothing is published.

import { chmodSync, cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { libraryTypes } from './build/library_types.mjs';
import { packageDocs } from './build/package_docs.mjs';
import { addressFields } from './build/published.mjs';
import { copyPlayground } from './build/site/playground_files.mjs';
import { build } from './build.mjs';
import { must, npm, root, script } from './run/command.mjs';
import { setup } from './run/setup.mjs';

const folder = join(root, 'dist-package');

/**
 * The repository's manifest, which serves installs from git, without its development parts and with paths from the
 * package.
 */
const manifest = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8').replaceAll('dist-package/', ''));
const addresses = addressFields(manifest);
const DEPENDENCY_FIELDS = ['dependencies', 'devDependencies', 'overrides'];
for (const key of ['private', 'repository', 'engines', 'files', 'scripts', ...DEPENDENCY_FIELDS]) delete manifest[key];
Object.assign(manifest, addresses);

export const packedName = `${manifest.name}-${manifest.version}.tgz`;

/** Fills dist-package from the last build: all that the playground loads or links to, and none of the site's pages. */
export function assemblePackage() {
  rmSync(folder, { recursive: true, force: true });
  copyPlayground(folder);
  const sources = { 'web/package': '.', LICENSE: 'LICENSE' };
  for (const [from, to] of Object.entries(sources)) cpSync(join(root, from), join(folder, to), { recursive: true });
  writeFileSync(join(folder, 'highwater-library.d.ts'), libraryTypes());
  for (const { name, text } of packageDocs()) writeFileSync(join(folder, name), text);
  writeFileSync(join(folder, 'package.json'), `${JSON.stringify(manifest, null, 2)}\n`);
  for (const config of ['web/one_file.config.mjs', 'web/cli.config.mjs']) {
    must(process.execPath, ['node_modules/vite/bin/vite.js', 'build', '--config', config, '--logLevel', 'warn']);
  }
  chmodSync(join(folder, manifest.bin[manifest.name]), 0o755);
}

/** Returns the path of the packed file. */
export function packElement() {
  assemblePackage();
  must(...npm(['pack', './dist-package', '--pack-destination', folder, '--loglevel=warn']));
  return join(folder, packedName);
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) {
  await script(() => {
    setup();
    build();
    const packed = packElement();
    console.log(`
The package is ${packed}
It needs no Rust. In the folder of your site:

  npm install "${packed}"
  npx highwater-playground copy
  npx highwater-playground check "docs/**/*.md"

docs/embedding.md has the folder and the script tag for each site generator.`);
  });
}
