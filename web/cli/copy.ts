// `highwater-playground copy`: copies the package's browser files into a folder of the user's site.

import { cpSync, existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { packageUrl } from '../src/engine/package_url';
import { isCopy } from './files';
import { generatorsAbove, publishes } from './generators';
import { folderFor, notPublished, sitesOfProject } from './public_folder';
import { setupAdvice } from './setup_advice';
import { print, printError } from './terminal';

/**
 * Not copied: the README, of which site generators would make a page, and what a site does not need, such as types and
 * tools.
 */
const NOT_SERVED = /^(cli|node_modules|package\.json|custom-elements\.json)$|\.(md|d\.ts|inline\.js|dev\.jsx|tgz)$/;

/** Without a folder, this finds the one that the site publishes. */
export function copy(given: string | undefined): void {
  const cwd = process.cwd();
  const sites = sitesOfProject(cwd);
  const isPlain = given === undefined && sites.length === 0 && isPlainSite(cwd);
  const folder = given ?? (isPlain ? 'highwater' : onlyFolder(sites.map((site) => folderFor(site, cwd))));
  copyFiles(folder);
  const path = resolve(folder);
  const candidates = [...sites, ...generatorsAbove(path)];
  const publisher = candidates.find((site) => publishes(site, path));
  const [site] = candidates;
  const published = publisher === undefined ? '' : `, which ${publisher.name} publishes`;
  print(`Copied the playground to ${folder}${published}.`);
  if (site !== undefined && publisher === undefined) {
    printError(`Warning: ${notPublished(site, path, cwd)}.`);
    return;
  }
  if (site === undefined && !isPlain)
    print('No known site generator was found here, so check that your site publishes it.');
  print(`\n${setupAdvice(publisher, path)}`);
}

/** Whether this folder is served as it is. A bundler's project has an index.html too, but publishes only `public`. */
const isPlainSite = (folder: string): boolean =>
  existsSync(join(folder, 'index.html')) && !isCopy(folder) && !usesVite(folder);

function usesVite(folder: string): boolean {
  const manifest = join(folder, 'package.json');
  return existsSync(manifest) && /"vite"\s*:/.test(readFileSync(manifest, 'utf8'));
}

function onlyFolder(folders: string[]): string {
  const [folder, ...others] = new Set(folders);
  if (folder !== undefined && others.length === 0) return folder;
  const example = usesVite('.') ? 'public/highwater' : 'static/highwater';
  throw new Error(
    folder === undefined
      ? `No known site generator was found. Specify a folder that your site publishes, as in "copy ${example}".`
      : `This project has several sites. Specify the folder: ${[folder, ...others].join(' or ')}.`,
  );
}

function copyFiles(folder: string): void {
  // This script is in the package's folder `cli`.
  const packageFolder = fileURLToPath(packageUrl('..'));
  const names = readdirSync(packageFolder).filter((name) => !NOT_SERVED.test(name));
  const clashingName = names.find((name) => existsSync(join(folder, name)));
  if (clashingName !== undefined && !isCopy(folder)) {
    throw new Error(
      `${join(folder, clashingName)} would be overwritten. ` +
        `Use a separate folder, such as ${join(folder, 'highwater')}.`,
    );
  }
  for (const name of names) cpSync(join(packageFolder, name), join(folder, name), { recursive: true });
}
