// @ts-check
// A Vite plugin that adds an xz copy of the engine to the site and names it in index.html; see web/src/engine/module.ts.

import SevenZip from '7z-wasm';

const fileName = 'highwater-playground.wasm.xz';

/** @returns {import('vite').Plugin} */
export function packedEngine() {
  return {
    name: 'packed-engine',
    apply: 'build',
    async generateBundle(_, { 'index.html': page, 'highwater-playground.wasm': module }) {
      if (page?.type !== 'asset' || module?.type !== 'asset')
        throw new Error('The page and the engine must be emitted first');
      this.emitFile({ type: 'asset', fileName, source: await xz(Buffer.from(module.source)) });
      const meta = `<meta name="highwater-packed-engine" content="./${fileName}">`;
      page.source = Buffer.from(page.source).toString().replace('<title>', `${meta}\n    <title>`);
    },
  };
}

/** @param {Uint8Array} bytes */
async function xz(bytes) {
  const { FS, callMain } = await SevenZip({ print() {} });
  FS.writeFile('module', bytes);
  // The browser allocates the whole dictionary (d). WebAssembly is not aligned to words (pb).
  callMain(['a', '-txz', '-mx=9', '-m0=LZMA2:d=2m:lc=4:pb=0', 'module.xz', 'module']);
  return FS.readFile('module.xz');
}
