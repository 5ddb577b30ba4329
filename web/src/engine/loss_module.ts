// The WebAssembly module of the search for a lost record, a file beside the script.
// The one-file build replaces this (web/one_file.config.mjs).

import { compile, download } from './download';

export async function lossModule(): Promise<WebAssembly.Module> {
  return compile(await download(new URL(/* @vite-ignore */ './highwater-playground.loss.wasm', import.meta.url)));
}
