// @ts-check
// A host that serves dist until `deploy` replaces it with a second build. Playwright's `route` would switch the
// browser's cache off, so this is a real server.
//
// The second build is made from the first. Besides new stamps, each of its changed modules has another name for one
// export, as does that module's glue. So a module of one build really fails with the script of the other.

import { existsSync, readFileSync } from 'node:fs';
import { moduleFiles } from '../../../tools/build/module_files.mjs';
import { playgroundPath } from '../../../tools/build/site/playground_files.mjs';
import { staticHost } from './static_host.mjs';
import { storedXz } from './stored_xz.mjs';

/** Each module's file, and the scripts that have its glue. */
const MODULES = {
  engine: /^highwater-playground\.(wasm|engine\.js|figure_worker\.js)$/,
  planner: /^highwater-playground\.planner(\.wasm|_worker\.js)$/,
  loss: /^highwater-playground\.loss(\.wasm|_worker\.js)$/,
  library: /^highwater-library\.(wasm|js)$/,
};

/** @typedef {keyof typeof MODULES} ModuleName */

/** @param {string} text */
const reversed = (text) => [...text].reverse().join('');

/** @param {string} file @param {Buffer} content @param {ModuleName[]} changed */
function inSecondBuild(file, content, changed) {
  const withIds = changed.map((name) => moduleFiles(name).sourceStamp);
  // A new engine stands for a deploy that also changes the page's scripts. The other modules are built apart from them.
  if (changed.includes('engine')) withIds.push('dist/highwater-playground.build.txt', 'dist/highwater-playground.js');
  const ids = withIds.flatMap((path) => readFileSync(path, 'utf8').match(/\b[0-9a-f]{16}\b/) ?? []);
  let text = content.toString('latin1');
  for (const id of ids) text = text.replaceAll(id, reversed(id));
  if (changed.some((name) => MODULES[name].test(file)))
    text = text.replaceAll('__wbindgen_malloc', '__wbindgen_mallox');
  return Buffer.from(text, 'latin1');
}

/**
 * @param {RegExp} cacheable The files that a browser may keep for ten minutes. It has to ask for the others each time.
 * @param {Record<string, string>} [pages] Further files.
 */
export async function serveTwoBuilds(cacheable, pages = {}) {
  /** @type {ModuleName[]} */
  let changed = [];
  /** The files that were requested since the deploy. @type {string[]} */
  const requested = [];
  /** @param {string} file @returns {Buffer} */
  const read = (file) =>
    file.endsWith('.xz')
      ? storedXz(read(file.slice(0, -'.xz'.length)))
      : inSecondBuild(file, readFileSync(playgroundPath(file)), changed);

  const { origin, close } = await staticHost('dist', {
    replace(file) {
      requested.push(file);
      if (!(file in pages) && !existsSync(playgroundPath(file))) return undefined;
      const headers = { 'cache-control': cacheable.test(file) ? 'max-age=600' : 'no-cache' };
      return { body: pages[file] ?? read(file), headers };
    },
  });
  return {
    address: `${origin}/`,
    requested,
    /** By default, all modules have changed. */
    deploy(modules = /** @type {ModuleName[]} */ (Object.keys(MODULES))) {
      changed = modules;
      requested.length = 0;
    },
    close,
  };
}
