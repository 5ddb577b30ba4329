// A download that makes no progress counts as failed, so that the page can offer another try. A browser alone would wait for minutes.

import type { StartedDownload } from './early_download';

/** How long (ms) a script, a response's headers or the next piece of its body may take. */
export const STALL_MS = 20_000;

/** Rejects if the promise has not settled in time. `what` names the file in the error. */
export function inTime<T>(what: string, promise: Promise<T>, ms = STALL_MS): Promise<T> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new Error(`no answer for ${what} in ${ms / 1000} s`)), ms);
    promise.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}

let started = new Map<string, StartedDownload>();

/** Adopts the requests that the entry script started early. `download` uses each once, in place of a new request. */
export function takeOverDownloads(byAddress: typeof started): void {
  started = byAddress;
}

/** The body of a large file. It may take any time as long as bytes keep arriving. */
export async function download(address: string | URL): Promise<ReadableStream<Uint8Array>> {
  const early = started.get(String(address));
  started.delete(String(address));
  const request = early?.request ?? new AbortController();
  const abortingIfStalled = <T>(step: Promise<T>) =>
    inTime(String(address), step).catch((error: unknown) => {
      request.abort();
      throw error;
    });
  const { ok, status, headers, body } = await abortingIfStalled(
    early?.response ?? fetch(address, { signal: request.signal }),
  );
  if (!ok || body === null) throw new Error(`status ${status} for ${address}`);
  // Some servers answer a request for a missing file with their start page.
  if (headers.get('content-type')?.startsWith('text/html')) throw new Error(`a web page in place of ${address}`);
  const reader = body.getReader();
  return new ReadableStream({
    async pull(stream) {
      const { done, value } = await abortingIfStalled(reader.read());
      if (done) stream.close();
      else stream.enqueue(value);
    },
    cancel: () => reader.cancel(),
  });
}

/** Compiles a WebAssembly module while it arrives, whatever content type the server has given it. */
export function compile(bytes: ReadableStream<Uint8Array>): Promise<WebAssembly.Module> {
  return WebAssembly.compileStreaming(new Response(bytes, { headers: { 'content-type': 'application/wasm' } }));
}

/** Loads once per page; after a failure the next call tries again. */
export function loadingOnce<T>(load: () => Promise<T>): () => Promise<T> {
  let loading: Promise<T> | undefined;
  return () => {
    loading ??= load();
    loading.catch(() => {
      loading = undefined;
    });
    return loading;
  };
}
