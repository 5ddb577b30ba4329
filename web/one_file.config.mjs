// Builds the element as one file with the engine inlined, for bundlers and single-file pages.

import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { gzip } from 'pako';
import { defineConfig } from 'vite';
import { licenseNotices } from '../tools/build/licenses.mjs';
import { scriptAndModule } from '../tools/build/one_file.mjs';
import { reels } from '../tools/build/reels/reels.mjs';
import { noAddressInGlue } from './vite.config.mjs';

const top = fileURLToPath(new URL('..', import.meta.url));

export default defineConfig({
  root: top,
  publicDir: false,
  build: {
    outDir: 'dist-package',
    emptyOutDir: false,
    target: 'es2022',
    lib: {
      entry: 'web/src/element/index.ts',
      formats: ['iife'],
      name: 'highwaterExports',
      fileName: () => 'highwater-playground.inline.js',
    },
    rolldownOptions: { output: { codeSplitting: false, minify: true } },
  },
  worker: { plugins: () => [noAddressInGlue()] },
  plugins: [modulesWithin(), noReels(), noAddressInGlue(), scriptAndModule(), licenseNotices({ inScript: true })],
});

/** An expression that holds gzipped bytes and gives the stream of their content. */
function unpacking(gzipped) {
  const bytes = `Uint8Array.from(atob('${Buffer.from(gzipped).toString('base64')}'), (letter) => letter.charCodeAt(0))`;
  return `new Blob([${bytes}]).stream().pipeThrough(new DecompressionStream('gzip'))`;
}

/** Each WebAssembly module is a gzipped part of the script, unpacked when it is wanted. */
function modulesWithin() {
  const moduleByFunction = { compileEngine: 'engine', compilePlanner: 'planner', compileLossSearch: 'loss' };
  return {
    name: 'modules-within',
    load(id) {
      // Otherwise this script, if it is served as highwater-playground.js, would request the engine that it contains.
      if (id.endsWith('/web/src/engine/early_download.ts'))
        return 'export const startedDownloads = new Map(); export function requestEngineEarly() {}';
      if (!id.endsWith('/web/src/engine/wasm_modules.ts')) return undefined;
      const exports = Object.entries(moduleByFunction).map(([functionName, module]) => {
        const bytes = readFileSync(`${top}web/engine/${module}_bg.wasm`);
        const packed = gzip(bytes, { level: 9 });
        const buffer = `await new Response(${unpacking(packed)}).arrayBuffer()`;
        return `export const ${functionName} = async () => WebAssembly.compile(${buffer});`;
      });
      return exports.join('\n');
    },
  };
}

/**
 * There is nothing beside the script, and with the engine at hand a story needs no reel. The story cards are inlined.
 */
function noReels() {
  return {
    name: 'no-reels',
    async transform(code, id) {
      if (!id.endsWith('/web/src/engine/reel_files.ts')) return undefined;
      const cards = new Map(await reels()).get('all.stories');
      const text = `new Response(${unpacking(cards)}).text()`;
      const inlined = `fetch: async (file) => (file === 'all.stories' ? ${text} : null)`;
      const without = code.replace('fetch: fetchReelFile', () => inlined);
      if (without === code) throw new Error('reel_files.ts no longer exports fetchReelFile as expected');
      return { code: without, map: null };
    },
  };
}
