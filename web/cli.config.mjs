// The package's command and its `check` function. Their libraries are bundled, so the package has no dependencies.

import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vite';

export default defineConfig({
  root: fileURLToPath(new URL('..', import.meta.url)),
  publicDir: false,
  ssr: { noExternal: true },
  plugins: [rasteriserFiles()],
  build: {
    ssr: true,
    outDir: 'dist-package/cli',
    target: 'node26',
    license: { fileName: 'LICENSES.txt' },
    rolldownOptions: {
      input: ['web/cli/main.ts', 'web/cli/check.ts'],
      output: { chunkFileNames: '[name].shared.js' },
    },
  },
});

/** What `picture` reads beside its script: the rasteriser, and fonts that make its output the same on every machine. */
function rasteriserFiles() {
  const files = {
    'resvg.wasm': '@resvg/resvg-wasm/index_bg.wasm',
    'DejaVuSans.ttf': 'dejavu-fonts-ttf/ttf/DejaVuSans.ttf',
    'DejaVuSans-Bold.ttf': 'dejavu-fonts-ttf/ttf/DejaVuSans-Bold.ttf',
    'DejaVuSansMono.ttf': 'dejavu-fonts-ttf/ttf/DejaVuSansMono.ttf',
    'DejaVuSansMono-Bold.ttf': 'dejavu-fonts-ttf/ttf/DejaVuSansMono-Bold.ttf',
    'DejaVu-LICENSE.txt': 'dejavu-fonts-ttf/LICENSE',
  };
  return {
    name: 'rasteriser-files',
    generateBundle() {
      for (const [fileName, from] of Object.entries(files)) {
        const source = readFileSync(new URL(`../node_modules/${from}`, import.meta.url));
        this.emitFile({ type: 'asset', fileName, source });
      }
    },
  };
}
