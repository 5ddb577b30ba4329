// The built page as a typical web server would serve it: gzipped, on loopback, with the headers that let a page measure
// its own memory.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { staticHost } from '../../../web/test/browser/static_host.mjs';

const COMPRESSED_TYPES = /\.(css|svg|html|js|wasm)$/;
const isolating = {
  'cross-origin-opener-policy': 'same-origin',
  'cross-origin-embedder-policy': 'require-corp',
};

/** @param {string} folder A built checkout. @param {Map<string, string>} pages Further pages, by path. */
export async function serveBuilt(folder, pages) {
  const dist = join(folder, 'dist');
  const gzipped = new Map();
  const { origin, close } = await staticHost(dist, {
    headers: isolating,
    replace(file) {
      const page = pages.get(`/${file}`);
      if (page === undefined && !(COMPRESSED_TYPES.test(file) && existsSync(join(dist, file)))) return undefined;
      if (!gzipped.has(file)) gzipped.set(file, gzipSync(page ?? readFileSync(join(dist, file)), { level: 9 }));
      return { body: gzipped.get(file), headers: { 'content-encoding': 'gzip' } };
    },
  });
  return { address: `${origin}/`, close };
}
