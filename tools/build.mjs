// @ts-check
// Builds the engine as WebAssembly into web/engine, and the playground and the site's pages into dist, which works from
// any path.
//
// --quick        builds the engine incrementally and with little optimisation
// --engine-only  leaves dist as it is. With --core, it builds no module but the page's
// --core         builds the playground and the library: no site, no planner and no search for a lost record
// --keep-core    completes a dist that is being served, without emptying it first
// --no-site      builds the playground as the npm package has it, without the site's pages
// --previews     adds the pictures that a chat shows for a link to a page

import { pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import { compileModules, finishModules } from './build/modules.mjs';
import { stampPlayground } from './build/playground_stamp.mjs';
import { BUILD_LIBRARY, BUILD_PLAYGROUND, BUILD_WORKERS } from './build/site/playground_files.mjs';
import { must, script } from './run/command.mjs';
import { setup } from './run/setup.mjs';

/** @import { ModuleOptions } from './build/modules.mjs' */

const node = process.execPath;

/**
 * Writes what the page's sources import: the labels, the compiled modules with their glue, and the stories.
 * @param {ModuleOptions} options
 */
export function writeImports(options) {
  must(node, ['tools/labels.mjs']);
  finishModules(options);
  must(node, ['tools/build/write_stories.mjs']);
}

export function writePlayground({ bare = false } = {}) {
  console.log('build: writing the playground');
  must(node, [...BUILD_PLAYGROUND, ...(bare ? ['--mode=bare'] : [])]);
}

/** @param {{ previews: boolean, keepCore: boolean }} options */
function writeSite({ previews, keepCore }) {
  console.log(`build: writing the ${keepCore ? 'site' : 'playground and the site'}`);
  const options = [...(previews ? ['--previews'] : []), ...(keepCore ? ['--keep-core'] : [])];
  must(node, ['tools/build/site/build.mjs', ...options]);
}

/** @param {ModuleOptions} options */
function buildImports(options) {
  compileModules(options);
  writeImports(options);
}

/** Builds all modules and dist. The options are those of the command line. */
export function build({ quick = false, site = true, previews = false, keepCore = false } = {}) {
  buildImports({ quick });
  if (site) return writeSite({ previews, keepCore });
  writePlayground();
  must(node, BUILD_WORKERS);
  must(node, BUILD_LIBRARY);
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) {
  await script(() => {
    const { values } = parseArgs({ strict: false });
    const has = (/** @type {string} */ option) => option in values;
    const modules = { quick: has('quick'), core: has('core') };
    const keepCore = has('keep-core');
    setup();
    if (has('engine-only')) return buildImports({ ...modules, library: !modules.core });
    if (modules.core) {
      buildImports(modules);
      writePlayground();
      must(node, BUILD_LIBRARY);
      stampPlayground();
    } else {
      build({ quick: modules.quick, site: !has('no-site'), previews: has('previews'), keepCore });
    }
    if (!keepCore) console.log('Built dist: copy it to any path of any web server.');
  });
}
