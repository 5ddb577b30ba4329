// The engine's module as it comes over the network: a file beside the script. The one-file form of the script has it built in
// (web/one_file.config.mjs).

import { beside, hasPageBeside } from './beside';

/**
 * The package's folder has the engine's core packed with xz, a quarter smaller than with a server's gzip. A bundler
 * publishes only the plain file, which is the whole engine.
 */
export function engineModule(): Promise<Response> {
  return hasPageBeside ? unpacked(beside('highwater-playground.wasm.xz')).catch(plainModule) : plainModule();
}

function plainModule(): Promise<Response> {
  return fetch(new URL(/* @vite-ignore */ './highwater-playground.wasm', import.meta.url));
}

/** It is unpacked and compiled while it arrives. */
async function unpacked(address: string): Promise<Response> {
  const [answer, { default: xz }] = await Promise.all([fetch(address), import('xz-decompress')]);
  // Some servers answer a request for a missing file with their start page.
  const isPage = answer.headers.get('content-type')?.startsWith('text/html');
  if (!answer.ok || isPage || answer.body === null) throw new Error(`${address} is not served`);
  return new Response(new xz.XzReadableStream(answer.body), { headers: { 'content-type': 'application/wasm' } });
}
