// `highwater-playground copy`: puts the files that a site serves into one of its folders.

import { cpSync, existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { packageUrl } from '../src/engine/package_url';

/** Site generators would make a page of the README, and a site has no use for the types, this command or the single-file build. */
const NOT_SERVED = /^(cli|node_modules|package\.json|custom-elements\.json)$|\.(md|d\.ts|inline\.js|tgz)$/;

export function copy(folder: string): void {
  // This script is in the package's folder `cli`.
  const packageFolder = fileURLToPath(packageUrl('..'));
  const names = readdirSync(packageFolder).filter((name) => !NOT_SERVED.test(name));
  const isEarlierCopy = existsSync(join(folder, 'highwater-playground.wasm'));
  const existing = names.find((name) => existsSync(join(folder, name)));
  if (existing !== undefined && !isEarlierCopy) {
    throw new Error(
      `${join(folder, existing)} would be overwritten. Use a separate folder, such as ${join(folder, 'highwater')}.`,
    );
  }
  for (const name of names) cpSync(join(packageFolder, name), join(folder, name), { recursive: true });
}
