// The planner's WebAssembly module, a file beside the script. The one-file build replaces this (web/one_file.config.mjs).

import { compile, download } from './download';

export async function plannerModule(): Promise<WebAssembly.Module> {
  return compile(await download(new URL(/* @vite-ignore */ './highwater-playground.planner.wasm', import.meta.url)));
}
