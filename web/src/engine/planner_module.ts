// The planner's WebAssembly module, a file beside the script. The one-file build replaces this (web/one_file.config.mjs).

export function plannerModule(): Promise<Response> {
  return fetch(new URL(/* @vite-ignore */ './highwater-playground.planner.wasm', import.meta.url));
}
