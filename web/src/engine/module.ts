// Downloads and compiles the engine's WebAssembly module. The one-file build replaces this file and inlines the module
// (web/one_file.config.mjs).

import { compile, download, inTime } from './download';
import { isServedFromPackage, packageUrl } from './package_url';

/**
 * The package's folder has the engine packed with xz, a quarter smaller than with a server's gzip. A bundler publishes only
 * the plain file. Either is compiled while it arrives.
 */
export function engineModule(): Promise<WebAssembly.Module> {
  return isServedFromPackage ? packedModule().catch(plainModule) : plainModule();
}

async function plainModule(): Promise<WebAssembly.Module> {
  return compile(await download(new URL(/* @vite-ignore */ './highwater-playground.wasm', import.meta.url)));
}

async function packedModule(): Promise<WebAssembly.Module> {
  const packed = download(packageUrl('highwater-playground.wasm.xz'));
  const unpacker = inTime('the xz decoder', import('xz-decompress'));
  // If the decoder fails to load, cancel the xz download, which would compete with that of the plain file.
  unpacker.catch(async () => (await packed).cancel()).catch(() => {});
  const [bytes, { default: xz }] = await Promise.all([packed, unpacker]);
  return compile(new xz.XzReadableStream(bytes));
}
