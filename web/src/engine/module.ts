// Fetches the engine's module from beside the script. The one-file build replaces this file (web/one_file.config.mjs).

export function engineModule(): Promise<Response> {
  return fetch(new URL(/* @vite-ignore */ './highwater-playground.wasm', import.meta.url));
}
