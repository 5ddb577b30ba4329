// @ts-check
// A Vite plugin that adds the parts of the engine to the site, and lets the glue link them. See split_engine.mjs.

import { readFileSync } from 'node:fs';
import SevenZip from '7z-wasm';
import { deferredParts } from './deferred_modules.mjs';

/** @param {string} part */
const read = (part) => readFileSync(new URL(`../web/engine/engine_${part}.wasm`, import.meta.url));

/** @returns {import('vite').Plugin} */
export function packedEngine() {
  return {
    name: 'packed-engine',
    apply: 'build',
    transform(code, id) {
      if (!id.endsWith('/web/engine/engine.js')) return undefined;
      return { code: `import { withDeferred } from '../src/engine/deferred';\n${withLinkedImports(code)}`, map: null };
    },
    async generateBundle() {
      this.emitFile({ type: 'asset', fileName: 'highwater-playground.wasm.xz', source: await xz(read('core')) });
      for (const part of deferredParts)
        this.emitFile({ type: 'asset', fileName: `highwater-playground.${part}.wasm`, source: read(part) });
    },
  };
}

/** Makes the glue pass its imports through `withDeferred`. @param {string} code */
export function withLinkedImports(code) {
  const linked = code.replace(/(?<!function )__wbg_get_imports\(\)/g, 'withDeferred($&, () => wasm)');
  if (linked === code) throw new Error('wasm-bindgen no longer builds its imports as expected');
  return linked;
}

/** @param {Uint8Array} bytes */
async function xz(bytes) {
  const { FS, callMain } = await SevenZip({ print() {} });
  FS.writeFile('module', bytes);
  // The browser allocates the whole dictionary (d). WebAssembly is not aligned to words (pb).
  callMain(['a', '-txz', '-mx=9', '-m0=LZMA2:d=2m:lc=4:pb=0', 'module.xz', 'module']);
  return FS.readFile('module.xz');
}
