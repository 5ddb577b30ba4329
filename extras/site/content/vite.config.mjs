// @ts-check
// The code that plays and draws the stories is bundled first, because Node can't resolve the page's imports.

import { defineConfig } from 'vite';
import { root } from '../../../tools/run/command.mjs';
import { translations } from '../../../tools/translations/build.mjs';

// The dictionaries of the reels are not needed.
const { generateBundle: _, ...languageModules } = translations();

export default defineConfig({
  root,
  publicDir: false,
  plugins: [/** @type {import('vite').Plugin} */ (languageModules)],
  build: {
    ssr: 'extras/site/content/main.ts',
    outDir: 'target/site/script',
    target: 'node26',
    rolldownOptions: { checks: { bundlerTimings: false } },
  },
});
