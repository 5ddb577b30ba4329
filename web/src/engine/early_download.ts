// Requests the packed engine before the main script runs, so that the network is not idle while that is compiled and evaluated.
// This is part of the entry script. `download.ts` takes the request over.

export interface StartedDownload {
  response: Promise<Response>;
  request: AbortController;
}

/** By address. */
export const startedDownloads = new Map<string, StartedDownload>();

let isTooLate = false;

/** From now on the main script requests the engine itself. */
export function mainScriptRuns(): void {
  isTooLate = true;
}

export function requestEngine(): void {
  // In a variable, so that an embedder's bundler does not try to resolve it.
  const script = import.meta.url;
  // Only the package's own folder has the packed file.
  if (isTooLate || typeof WebAssembly !== 'object' || !/^https?:.*\/highwater-playground\.js(\?|$)/.test(script))
    return;
  isTooLate = true;
  const address = new URL('highwater-playground.wasm.xz', script).href;
  const request = new AbortController();
  const response = fetch(address, { signal: request.signal });
  // Whoever takes the request over hears of a failure.
  response.catch(() => {});
  startedDownloads.set(address, { response, request });
}

/** Any earlier, the engine would take bandwidth from the first picture. */
export function requestEngineAfterMainScript(): void {
  new PerformanceObserver((entries, observer) => {
    if (!entries.getEntries().some(({ name }) => name.endsWith('.mounted.js'))) return;
    observer.disconnect();
    requestEngine();
  }).observe({ type: 'resource', buffered: true });
}
