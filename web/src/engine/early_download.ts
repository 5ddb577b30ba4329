// Requests the xz-compressed engine before the main script has loaded, for a story that has no recording to play
// meanwhile. This file is part of the small entry script. `download.ts`, in the main script, takes the request over.

/**
 * By address, the requests that the entry script has started. Null marks an address that the main script has requested.
 */
export const startedDownloads = new Map<string, { response: Promise<Response>; request: AbortController } | null>();

export type StartedDownloads = typeof startedDownloads;

export function requestEngineEarly(): void {
  // The URL goes through a variable, because an embedder's bundler would try to resolve `new URL(…, import.meta.url)`.
  const scriptUrl = import.meta.url;
  // Only the package's own folder has the xz file.
  const isInPackageFolder = /^https?:.*\/highwater-playground\.js(\?|$)/.test(scriptUrl);
  if (!isInPackageFolder || typeof WebAssembly !== 'object') return;
  const address = new URL('highwater-playground.wasm.xz', scriptUrl).href;
  if (startedDownloads.has(address)) return;
  const request = new AbortController();
  const response = fetch(address, { signal: request.signal });
  // `download.ts` reports a failure when it takes the request over.
  response.catch(() => {});
  startedDownloads.set(address, { response, request });
}
