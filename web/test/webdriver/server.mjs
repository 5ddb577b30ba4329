// @ts-check
// Serves a folder as it is, except that each page reports its errors to the server: WebDriver has no command for that.

import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { extname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { TYPES } from '../browser/server.mjs';

const REPORTER = `<script>{
  const report = (error) => navigator.sendBeacon('/', location.pathname + ': ' + error);
  addEventListener('error', ({ message }) => report(message));
  addEventListener('unhandledrejection', ({ reason }) => report(reason));
  console.error = report;
}</script>`;

/**
 * The server ends with the process. `pages` holds further files, or functions that respond, by their paths.
 * @param {string} folder
 * @param {string} base The path at which the folder is served.
 */
export async function serveFolder(folder, base = '/') {
  /** @type {string[]} */
  const errors = [];
  /** @type {Map<string, string | Buffer | ((response: import('node:http').ServerResponse) => void)>} */
  const pages = new Map();
  const server = createServer(async (request, response) => {
    if (request.method === 'POST') {
      errors.push(await text(request));
      return response.end();
    }
    const { pathname } = new URL(request.url ?? '', 'http://127.0.0.1');
    const file = pathname.replace(/\/$/, '/index.html').slice(base.length);
    const body = pages.get(file) ?? (await readFile(join(folder, file)).catch(() => null));
    if (body === null || !pathname.startsWith(base)) return response.writeHead(404).end();
    if (typeof body === 'function') return body(response);
    response.setHeader('content-type', TYPES[extname(file)] ?? 'application/octet-stream');
    return response.end(file.endsWith('.html') ? `${body}`.replace('<title', `${REPORTER}<title`) : body);
  });
  server.on('connection', (socket) => socket.unref());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  server.unref();
  const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
  return { address: `http://127.0.0.1:${port}${base}`, errors, pages };
}
