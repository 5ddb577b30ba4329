// @ts-check
// Serves dist on loopback under a sub-path, as a plain static host does. Vite's preview server would do, but importing
// it and compressing each response take a tenth of the browser tests' time.
//
// `address` has the playground's three pages as the npm package ships them, whose header opens dialogs. `siteAddress`
// has them as the site does, with links to its other pages. All other files are at both.
//
// One file differs from dist. Decompressing the engine would take a fifth of each page load, so its xz file is served
// with the same module stored uncompressed. `packed_engine.browser.test.mjs` loads the file that ships.

import { readFileSync } from 'node:fs';
import { PLAYGROUND_PAGES, playgroundPath } from '../../../tools/build/site/playground_files.mjs';
import { staticHost } from './static_host.mjs';
import { storedXz } from './stored_xz.mjs';

const BASE = '/some/where/';
const SITE_BASE = '/the/site/';

/** The server ends with the process. */
export async function serveDist() {
  /** @type {Map<string, import('./static_host.mjs').Reply>} */
  const ownFiles = new Map();
  ownFiles.set('highwater-playground.wasm.xz', { body: storedXz(readFileSync('dist/highwater-playground.wasm')) });
  /** @param {string} file @param {string} base */
  const asInPackage = (file, base) =>
    base === BASE && PLAYGROUND_PAGES.includes(file) ? { body: readFileSync(playgroundPath(file)) } : undefined;
  const { origin } = await staticHost('dist', {
    bases: [BASE, SITE_BASE],
    headers: { 'cache-control': 'max-age=3600' },
    replace: (file, _, base) => ownFiles.get(file) ?? asInPackage(file, base),
  });
  return {
    address: origin + BASE,
    siteAddress: origin + SITE_BASE,
    /**
     * Adds a page beside the files of dist, or replaces the one of that name. Playwright's `route` would do, but it
     * slows every request of the page and switches the cache off.
     * @param {string} file
     * @param {string} body
     * @param {Record<string, string>} [headers]
     */
    servePage(file, body, headers = {}) {
      ownFiles.set(file, { body, headers: { 'cache-control': 'no-store', ...headers } });
    },
  };
}
