// Requests the xz-compressed engine before the main script runs, for an element whose first picture needs it. Where that picture comes from
// a reel, an early request would delay it. This is part of the entry script. `download.ts` takes the request over.

export interface StartedDownload {
  response: Promise<Response>;
  request: AbortController;
}

/** By address. */
export const startedDownloads = new Map<string, StartedDownload>();

let isEarlyRequestClosed = false;

/** From now on the main script requests the engine itself. */
export function mainScriptRuns(): void {
  isEarlyRequestClosed = true;
}

export function requestEngine(): void {
  // In a variable, so that an embedder's bundler does not try to resolve it.
  const script = import.meta.url;
  // Only the package's own folder has the packed file.
  if (
    isEarlyRequestClosed ||
    typeof WebAssembly !== 'object' ||
    !/^https?:.*\/highwater-playground\.js(\?|$)/.test(script)
  )
    return;
  isEarlyRequestClosed = true;
  const address = new URL('highwater-playground.wasm.xz', script).href;
  const request = new AbortController();
  const response = fetch(address, { signal: request.signal });
  // `download.ts` reports a failure when it takes the request over.
  response.catch(() => {});
  startedDownloads.set(address, { response, request });
}
