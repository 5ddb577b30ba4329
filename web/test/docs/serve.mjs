// @ts-check
// Serves a built site, as the hosts of documentation do.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { staticHost } from '../browser/static_host.mjs';

/** `wasm` is the type of the modules, for a host that doesn't know it. @param {string} folder */
export async function serve(folder, { port = 0, base = '/', headers = {}, wasm = '' } = {}) {
  const { origin, close } = await staticHost(folder, {
    bases: [base],
    port,
    headers,
    hasCleanUrls: true,
    replace(file) {
      // Browsers request a favicon.
      if (/(^|\/)favicon\.\w+$/.test(file)) return (response) => response.writeHead(204).end();
      if (wasm && file.endsWith('.wasm'))
        return { body: readFileSync(join(folder, file)), headers: { 'content-type': wasm } };
    },
  });
  return { address: origin + base, close };
}
