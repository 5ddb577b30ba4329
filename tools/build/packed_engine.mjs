// @ts-check
// A Vite plugin that adds the engine's module, packed with xz, to the site.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import SevenZip from '7z-wasm';
import { root } from '../run/command.mjs';
import { once } from '../run/stamp.mjs';

/**
 * The browser allocates the whole dictionary (d). WebAssembly is not aligned to words (pb). Matches may be long (fb).
 */
const METHOD = '-m0=LZMA2:d=2m:lc=4:pb=0:fb=273';

const MODULE = 'web/engine/engine_bg.wasm';

/** @returns {import('vite').Plugin} */
export function packedEngine() {
  return {
    name: 'packed-engine',
    apply: 'build',
    generateBundle: {
      // Other plugins wait here for the reels, so packing first uses that time.
      order: 'pre',
      async handler() {
        this.emitFile({ type: 'asset', fileName: 'highwater-playground.wasm.xz', source: await packed() });
      },
    },
  };
}

/** Packing takes seconds, so the result is kept beside the module. */
async function packed() {
  const file = join(root, `${MODULE}.xz`);
  await once('web/engine/.packed-from', [MODULE, 'tools/build/packed_engine.mjs'], async () => {
    const { FS, callMain } = await SevenZip({ print() {} });
    FS.writeFile('module', readFileSync(join(root, MODULE)));
    callMain(['a', '-txz', '-mx=9', METHOD, 'module.xz', 'module']);
    writeFileSync(file, FS.readFile('module.xz'));
  });
  return readFileSync(file);
}
