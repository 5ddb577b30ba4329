// @ts-check
// Serves dist on loopback under a sub-path, as a plain static host does. Vite's preview server would do, but importing it
// and compressing each response take a tenth of the browser tests' time.

import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { extname, join } from 'node:path';

const BASE = '/some/where/';
/** @type {Record<string, string>} */
const TYPES = {
  '.css': 'text/css',
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript',
  '.json': 'application/json',
  '.png': 'image/png',
  '.svg': 'image/svg+xml',
  '.wasm': 'application/wasm',
};

export async function serveDist() {
  const server = createServer(async ({ url = '' }, response) => {
    // Parsing resolves any `..` in the path.
    const { pathname } = new URL(url, 'http://127.0.0.1');
    const file = pathname.slice(BASE.length) || 'index.html';
    const body = pathname.startsWith(BASE) ? await readFile(join('dist', file)).catch(() => null) : null;
    if (body === null) response.writeHead(404).end();
    else response.writeHead(200, { 'content-type': TYPES[extname(file)] ?? 'application/octet-stream' }).end(body);
  });
  await new Promise((resolve) => server.listen(0, '127.0.0.1', () => resolve(null)));
  const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
  return {
    address: `http://127.0.0.1:${port}${BASE}`,
    close() {
      server.close();
      server.closeAllConnections();
    },
  };
}
