// @ts-check
// Serves a folder on loopback, as a static host would.

import { once } from 'node:events';
import { readFileSync, statSync } from 'node:fs';
import { createServer } from 'node:http';
import { extname, join } from 'node:path';

/** @type {Record<string, string>} */
const types = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript',
  '.mjs': 'text/javascript',
  '.css': 'text/css',
  '.json': 'application/json',
  '.svg': 'image/svg+xml',
  '.xml': 'application/xml',
  '.wasm': 'application/wasm',
};

/** @param {string} folder */
export async function serve(folder, { port = 0, base = '/', headers = {}, wasm = types['.wasm'] } = {}) {
  const server = createServer((request, answer) => {
    const path = decodeURIComponent(new URL(request.url ?? '/', 'http://localhost').pathname);
    const candidates = [path, `${path}/index.html`, `${path}.html`]
      .filter((one) => one.startsWith(base))
      .map((one) => join(folder, one.slice(base.length)));
    const file = candidates.find((one) => statSync(one, { throwIfNoEntry: false })?.isFile());
    if (file === undefined) {
      // Browsers request a favicon.
      answer.writeHead(/\/favicon\.\w+$/.test(path) ? 204 : 404).end();
      return;
    }
    const type = (extname(file) === '.wasm' ? wasm : types[extname(file)]) ?? 'application/octet-stream';
    answer.writeHead(200, { 'content-type': type, ...headers });
    answer.end(readFileSync(file));
  });
  await once(server.listen(port, '127.0.0.1'), 'listening');
  const bound = /** @type {import('node:net').AddressInfo} */ (server.address());
  return { address: `http://127.0.0.1:${bound.port}${base}`, close: () => server.close() };
}
