// @ts-check
// A Vite plugin for `npm run dev`: it serves the sources and web/engine in place of the files of the built site.

import { existsSync, readFileSync } from 'node:fs';
import { extname, join } from 'node:path';
import { root } from '../run/command.mjs';
import { recordedReels } from './reels/reels.mjs';
import { copiedFiles, recordedFiles } from './site_files.mjs';

/** The scripts of this folder ask for the site's other files relative to their own address. */
const BESIDE_THE_SCRIPTS = /^\/(web\/src\/engine\/)?/;

/** @type {Record<string, string>} */
const TYPES = { '.css': 'text/css', '.html': 'text/html; charset=utf-8', '.js': 'text/javascript' };

/** @returns {import('vite').Plugin} */
export function devServer() {
  return {
    name: 'dev-server',
    apply: (_, { command, isPreview, mode }) => command === 'serve' && !isPreview && mode !== 'test',
    // Unless Vite finds every dependency at the start, it reloads the page when a lazy script first imports one.
    config: () => ({ optimizeDeps: { entries: ['web/src/element/index.ts'] } }),
    resolveId: (id) => (/^\.?\/highwater-playground\.js$/.test(id) ? join(root, 'web/src/element/index.ts') : null),
    // There are no bundled scripts to preload.
    transformIndexHtml: (html) => html.replace(/<link rel="modulepreload"[^>]*>/g, ''),
    configureServer({ middlewares }) {
      middlewares.use(({ url = '' }, response, next) => {
        const path = new URL(url, 'http://localhost').pathname.replace(BESIDE_THE_SCRIPTS, '');
        const isSource = /^$|^index\.html$|^(@|web\/|messages\/|node_modules\/)|\.ts$/.test(path);
        const file = isSource ? undefined : builtFile(path);
        if (file === undefined) return next();
        response.writeHead(200, { 'content-type': TYPES[extname(path)] ?? 'application/octet-stream' }).end(file);
      });
    },
  };
}

/** The workers' modules are missing at first, because they are built last. @param {string} path */
function builtFile(path) {
  const [, worker] = path.match(/^highwater-playground\.(\w+)\.wasm$/) ?? [];
  if (worker === undefined) return copiedFiles().get(path) ?? recordedFiles(new Map(recordedReels())).get(path);
  const module = join(root, `web/engine/${worker}_bg.wasm`);
  return existsSync(module) ? readFileSync(module) : undefined;
}
