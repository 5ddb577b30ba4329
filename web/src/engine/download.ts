// Downloads with a time limit. A download that makes no progress counts as failed, so that the page can offer another
// try; a browser alone would wait for minutes. The entry script is the small script that a page loads before this one.

import type { StartedDownloads } from './early_download';

/** How long (ms) a script, a response's headers or the next piece of its body may take. */
export const STALL_TIMEOUT_MS = 20_000;

const INTERRUPTED = 'the download was interrupted';

/** Rejects if the promise has not settled in time. `fileName` names the file in the error. */
export function withTimeout<T>(fileName: string, promise: Promise<T>, ms = STALL_TIMEOUT_MS): Promise<T> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new Error(`no answer for ${fileName} in ${ms / 1000} s`)), ms);
    promise.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}

let earlyDownloads: StartedDownloads = new Map();

/** Adopts the requests that the entry script started early. `download` uses each once, in place of a new request. */
export function takeOverDownloads(byAddress: StartedDownloads): void {
  earlyDownloads = byAddress;
}

/** How much of a file has arrived. It dispatches `change`. */
export class Progress extends EventTarget {
  /** Null while the file's size is not known. */
  percent: number | null = null;

  report(received: number, size: number): void {
    const percent = size > 0 && received <= size ? Math.floor((100 * received) / size) : null;
    if (percent === this.percent) return;
    this.percent = percent;
    this.dispatchEvent(new Event('change'));
  }
}

/** All elements of a page share one download of the engine. */
export const engineProgress = /* @__PURE__ */ new Progress();

export interface DownloadOptions {
  progress?: Progress | undefined;
  cache?: RequestCache | undefined;
}

/** The body of a file. It may take any time as long as bytes keep arriving. */
export async function download(
  address: string | URL,
  { progress, cache = 'default' }: DownloadOptions = {},
): Promise<ReadableStream<Uint8Array>> {
  progress?.report(0, 0);
  const early = earlyDownloads.get(String(address));
  // Null tells the entry script not to request this address any more.
  earlyDownloads.set(String(address), null);
  const controller = early?.request ?? new AbortController();
  // Each browser has its own words for a network error, and none is meant for users.
  const abortIfFailed = <T>(step: Promise<T>, failure: string) =>
    withTimeout(
      String(address),
      step.catch((cause: unknown) => Promise.reject(new Error(failure, { cause }))),
    ).catch((error: unknown) => {
      controller.abort();
      throw error;
    });
  const response = early?.response ?? fetch(address, { signal: controller.signal, cache });
  const { ok, status, headers, body, type } = await abortIfFailed(response, `no answer for ${address}`);
  if (!ok || body === null) throw new Error(`status ${status} for ${address}`);
  // Some servers answer a request for a missing file with their start page.
  if (headers.get('content-type')?.startsWith('text/html')) throw new Error(`a web page in place of ${address}`);
  const reader = body.getReader();
  // If the server compresses the file, the header counts other bytes than those that are read here.
  const size = headers.has('content-encoding') ? 0 : Number(headers.get('content-length'));
  let received = 0;
  return new ReadableStream({
    async pull(stream) {
      const { done, value } = await abortIfFailed(reader.read(), INTERRUPTED);
      // Another origin may hide `Content-Encoding`, and compressing a packed file makes it longer.
      if (done && received < size && type !== 'cors') throw new Error(INTERRUPTED);
      received += value?.length ?? 0;
      progress?.report(received, size);
      if (done) stream.close();
      else stream.enqueue(value);
    },
    cancel: () => reader.cancel(),
  });
}

/** What a message to the user gives as the cause of a failure. */
export const causeOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));

/** Makes all calls share the result of one `load`. After a failure, the next call tries again. */
export function loadOnce<T>(load: () => Promise<T>): () => Promise<T> {
  let loading: Promise<T> | undefined;
  return () => {
    loading ??= load();
    loading.catch(() => {
      loading = undefined;
    });
    return loading;
  };
}
