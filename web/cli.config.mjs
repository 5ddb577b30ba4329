// The package's command and its `check` function. Their libraries are bundled, so the package has no dependencies.

import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vite';

export default defineConfig({
  root: fileURLToPath(new URL('..', import.meta.url)),
  publicDir: false,
  ssr: { noExternal: true },
  build: {
    ssr: true,
    outDir: 'dist-package/cli',
    target: 'node20',
    license: { fileName: 'LICENSES.txt' },
    rolldownOptions: {
      input: ['web/cli/main.ts', 'web/cli/check.ts'],
      output: { chunkFileNames: 'shared.js' },
    },
  },
});
