// Adds the library to dist: its script, its WebAssembly module and the example that uses them.

import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vite';
import { moduleFiles } from '../tools/build/module_files.mjs';
import { noAddressInGlue } from './vite.config.mjs';

const top = fileURLToPath(new URL('..', import.meta.url));

const COPIED = {
  'highwater-library.wasm': moduleFiles('library').module,
  'three_logs.html': 'web/examples/three_logs.html',
};

export default defineConfig({
  root: top,
  publicDir: false,
  build: {
    outDir: 'dist',
    emptyOutDir: false,
    target: 'es2022',
    lib: { entry: 'web/library/index.ts', formats: ['es'], fileName: () => 'highwater-library.js' },
    // Node prints the line that has thrown, which in a minified script is the whole script.
    minify: false,
    // Without our `@vite-ignore`, a user's Vite finds the module and publishes it.
    rolldownOptions: { output: { comments: { annotation: false, jsdoc: false } } },
  },
  plugins: [
    noAddressInGlue(),
    {
      name: 'files-beside-the-script',
      generateBundle() {
        for (const [fileName, from] of Object.entries(COPIED))
          this.emitFile({ type: 'asset', fileName, source: readFileSync(top + from) });
      },
    },
  ],
});
