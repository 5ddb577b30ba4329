// @ts-check
// Ties the scripts of one build together, for a browser that still has some of them when the site is upgraded.
//
// The scripts keep their names from build to build, and minified exports are reused for other things. So a new script
// could load beside an old main script, and call the wrong functions. Each therefore imports a name that only the main
// script of its own build exports. web/src/engine/upgrade.ts then reads the id that the server has.
//
// The entry script has to run before the main script has arrived. It has an id of its own instead, which changes only
// with its code, and compares that with the one that the main script expects.

import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../run/command.mjs';

export const MAIN_SCRIPT = 'highwater-playground.mounted.js';
const ID_FILE = 'highwater-playground.build.txt';

/** @param {string} id */
const importOfId = (id) => `\nimport{build_${id}}from"./${MAIN_SCRIPT}";`;

/** @param {{ code: string }[]} scripts */
const idOf = (scripts) =>
  createHash('sha256')
    .update(scripts.map(({ code }) => code).join(''))
    .digest('hex')
    .slice(0, 16);

/** @returns {import('vite').Plugin} */
export function buildId() {
  return {
    name: 'build-id',
    apply: 'build',
    generateBundle(_, bundle) {
      const scripts = Object.values(bundle).filter((file) => file.type === 'chunk');
      const main = scripts.find(({ fileName }) => fileName === MAIN_SCRIPT);
      if (main === undefined) throw new Error(`There is no ${MAIN_SCRIPT}.`);
      // The main script has the engine's stamp, from which the reels and the packed engine follow. `npm start` adds
      // those later, under the same id.
      const id = idOf(scripts);
      const entryId = idOf(scripts.filter(({ isEntry }) => isEntry));
      for (const script of scripts) {
        script.code = script.code.replaceAll('HIGHWATER_BUILD_ID', id).replaceAll('HIGHWATER_ENTRY_ID', entryId);
        if (script === main) script.code += `\nexport const build_${id}=0;`;
        else if (!script.isEntry && !main.imports.includes(script.fileName)) script.code += importOfId(id);
      }
      this.emitFile({ type: 'asset', fileName: ID_FILE, source: id });
    },
  };
}

/** For scripts that are built apart, and added to the playground in dist. @returns {import('vite').Plugin} */
export function buildIdOfPlayground() {
  return {
    name: 'build-id-of-playground',
    generateBundle(_, bundle) {
      const id = readFileSync(join(root, 'dist', ID_FILE), 'utf8');
      for (const file of Object.values(bundle)) if (file.type === 'chunk') file.code += importOfId(id);
    },
  };
}
