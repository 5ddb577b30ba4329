// @ts-check
// Builds one generator's test site. A site is kept, and built again only when its sources change.

import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { nestedPage, pagesOf, story } from './pages.mjs';
import { install, shell, unlessDone } from './tools.mjs';

const sites = join(import.meta.dirname, 'sites');

/**
 * The names and texts of a site's configuration files.
 * @param {string} name
 */
export function configurationOf(name) {
  return readdirSync(join(sites, name), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => `${entry.name}\n${readFileSync(join(entry.parentPath, entry.name), 'utf8')}`)
    .join('\n');
}

/**
 * Returns the folders of the site's pages and of its output.
 * @param {string} name
 * @param {import('./generators.mjs').Generator} generator
 * @param {{ files: string, pasted: string }} input The folder that `copy` wrote, and code from Share.
 */
export function buildSite(name, generator, { files, pasted }) {
  const tool = install(generator.tool);
  // Node looks for packages in the folders above a site. Quarto ignores resources below a hidden folder such as the
  // cache.
  const needsPackages = existsSync(join(tool, 'package.json'));
  const site = needsPackages ? join(tool, `site-${name}`) : join(tmpdir(), `highwater-site-${name}`);
  const pages = pagesOf(generator, pasted);
  const nested = generator.nested
    ? { [`page.${generator.dialect.extension}`]: nestedPage(generator), 'beside.story': story }
    : {};
  const input = [readFileSync(`${tool}.installed`, 'utf8'), generator.build, configurationOf(name), pages, nested];

  /** @type {(folder: string, file: string, text: string) => void} */
  const write = (folder, file, text) => {
    mkdirSync(join(site, folder), { recursive: true });
    writeFileSync(join(site, folder, file), text);
  };
  const served = join(site, generator.output, generator.served ?? 'highwater');
  unlessDone(join(site, '.built-from'), JSON.stringify(input), () => {
    rmSync(site, { recursive: true, force: true });
    cpSync(join(sites, name), site, { recursive: true });
    cpSync(files, join(site, generator.assets, 'highwater'), { recursive: true });
    for (const [file, text] of Object.entries(pages)) write(generator.pages, file, text);
    for (const [file, text] of Object.entries(nested)) write(join(generator.pages, 'guide'), file, text);
    write(generator.stories ?? generator.pages, 'payments.story', story);
    if (needsPackages) cpSync(join(tool, 'package.json'), join(site, 'package.json'));
    shell(generator.build, site, generator.tool);
    // The generator has to publish every file unchanged. Only then may a later run replace them in its output.
    shell(`diff -rq "${files}" "${served}"`, site);
  });
  rmSync(served, { recursive: true });
  cpSync(files, served, { recursive: true });
  return { pages: join(site, generator.pages), output: join(site, generator.output) };
}
