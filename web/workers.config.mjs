// Adds the planner and the search for a lost record to dist: the script of each worker, and its WebAssembly module. The
// playground is built without them, so that it can be served first.

import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vite';
import { buildIdOfPlayground } from '../tools/build/build_id.mjs';
import { WORKERS } from '../tools/build/module_files.mjs';
import { packedModule } from '../tools/build/packed_module.mjs';
import { noAddressInGlue } from './vite.config.mjs';

const top = fileURLToPath(new URL('..', import.meta.url));

export default defineConfig({
  root: top,
  publicDir: false,
  build: {
    outDir: 'dist',
    emptyOutDir: false,
    target: 'es2022',
    lib: {
      entry: Object.fromEntries(WORKERS.map((name) => [name, `web/features/workers/${name}_worker.ts`])),
      formats: ['es'],
      fileName: (_, name) => `highwater-playground.${name}_worker.js`,
    },
    rolldownOptions: {
      // Compressing the modules takes most of the time, as expected.
      checks: { bundlerTimings: false },
      output: { chunkFileNames: 'highwater-playground.[name].js', minify: true },
    },
  },
  worker: { plugins: () => [noAddressInGlue()] },
  plugins: [noAddressInGlue(), modulesBesideTheScripts(), buildIdOfPlayground()],
});

function modulesBesideTheScripts() {
  return {
    name: 'modules-beside-the-scripts',
    async generateBundle() {
      for (const name of WORKERS) {
        const fileName = `highwater-playground.${name}.wasm`;
        this.emitFile({ type: 'asset', fileName, source: readFileSync(`${top}web/engine/${name}_bg.wasm`) });
        this.emitFile({ type: 'asset', fileName: `${fileName}.xz`, source: await packedModule(name) });
      }
    },
  };
}
