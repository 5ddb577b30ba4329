// @ts-check
// Tells the playground's own files in dist from those that the site adds. The npm package has only the former.

import { cpSync, existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../../run/command.mjs';

const VITE_BUILD = ['node_modules/vite/bin/vite.js', 'build', '--logLevel=warn'];
/** Node's arguments. This empties dist and writes the playground there. */
export const BUILD_PLAYGROUND = [...VITE_BUILD, '--config=web/vite.config.mjs'];
/** This adds the planner and the search for a lost record. */
export const BUILD_WORKERS = [...VITE_BUILD, '--config=web/workers.config.mjs'];
/** This adds the library and its example. */
export const BUILD_LIBRARY = [...VITE_BUILD, '--config=web/library.config.mjs'];

/** The site replaces these: the gallery by links to its new places, and the others by versions with its header. */
export const PLAYGROUND_PAGES = ['index.html', 'gallery.html', 'conformance.html'];
/** Where it keeps the originals. */
export const ORIGINAL_PAGES = join(root, 'target/site/originals');

const dist = join(root, 'dist');
const SITE_FILES = ['stories/index.html', 'sitemap.xml', '404.html'];

/** The paths within dist. Apart from `SITE_FILES`, all that the site adds is in folders of its own. */
export function playgroundFiles() {
  const filesIn = (/** @type {string} */ prefix) =>
    readdirSync(join(dist, prefix), { withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map(({ name }) => prefix + name);
  return [...filesIn(''), ...filesIn('stories/')].filter((file) => !SITE_FILES.includes(file));
}

const hasSite = () => existsSync(join(dist, 'stories/index.html'));

/** Where a file of dist is, as it was before the site was added. @param {string} file */
export function playgroundPath(file) {
  return join(PLAYGROUND_PAGES.includes(file) && hasSite() ? ORIGINAL_PAGES : dist, file);
}

/** @param {string} folder */
export function copyPlayground(folder) {
  for (const file of playgroundFiles()) cpSync(playgroundPath(file), join(folder, file));
}
