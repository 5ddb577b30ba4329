// @ts-check
// Serves a folder on loopback, as a static host does, for every test and benchmark that needs one.

import { once } from 'node:events';
import { createServer } from 'node:http';
import { lookup } from 'mrmime';
import sirv from 'sirv';

/**
 * @import { IncomingMessage, ServerResponse } from 'node:http'
 * @typedef {Record<string, string>} Headers
 * @typedef {{ body: string | Buffer, headers?: Headers } | ((response: ServerResponse) => void)} Reply
 * @typedef {object} HostOptions
 * @property {string[]} [bases] The paths at which the folder is served.
 * @property {number} [port]
 * @property {Headers} [headers] For every response.
 * @property {boolean} [hasCleanUrls] `/page` finds `page.html` and `page/index.html`.
 * @property {(file: string, request: IncomingMessage, base: string) => Reply | undefined} [replace] A reply in place of
 *   the folder's file, if any.
 */

/**
 * The server ends with the process, unless it is closed before.
 * @param {string} folder
 * @param {HostOptions} options
 */
export async function staticHost(folder, { bases = ['/'], port = 0, headers = {}, hasCleanUrls, replace } = {}) {
  // With `dev`, it looks for a file at each request instead of listing the folder once.
  const serveFile = sirv(folder, { dev: true, dotfiles: true, extensions: hasCleanUrls ? ['html'] : [] });
  const server = createServer((request, response) => {
    // Parsing resolves any `..` in the path.
    const path = new URL(request.url ?? '', 'http://127.0.0.1').pathname.replace(/\/$/, '/index.html');
    const base = bases.find((base) => path.startsWith(base));
    const file = base === undefined ? path : path.slice(base.length);
    const reply = replace?.(file, request, base ?? '');
    for (const [name, value] of Object.entries(headers)) response.setHeader(name, value);
    if (typeof reply === 'function') reply(response);
    else if (reply) response.writeHead(200, { 'content-type': typeOf(file), ...reply.headers }).end(reply.body);
    else if (base === undefined) response.writeHead(404).end();
    else serveFile(Object.assign(request, { url: `/${file}` }), response);
  });
  // By default Node closes a connection after five idle seconds. If a request is sent on it just then, a browser sends
  // it again, but `route.fetch` and Node's `fetch` fail with ECONNRESET.
  server.keepAliveTimeout = 0;
  server.on('connection', (socket) => socket.unref());
  await once(server.listen(port, '127.0.0.1'), 'listening');
  server.unref();
  const bound = /** @type {import('node:net').AddressInfo} */ (server.address());
  return { origin: `http://127.0.0.1:${bound.port}`, close: () => server.close().closeAllConnections() };
}

/** @param {string} file */
function typeOf(file) {
  const type = lookup(file) ?? 'application/octet-stream';
  return type === 'text/html' ? `${type}; charset=utf-8` : type;
}
