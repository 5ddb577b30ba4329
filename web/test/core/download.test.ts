// Tests that a download fails if no byte arrives for `STALL_TIMEOUT_MS` (20 s), however long it takes in total.

import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { causeOf, download, STALL_TIMEOUT_MS } from '../../src/engine/download';
import { compileEngine, compileLossSearch, compilePlanner } from '../../src/engine/wasm_modules';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

/**
 * Replaces `fetch` with a server that sends an "x" after each pause. The returned list collects each request's abort
 * signal.
 */
function serve(pausesMs: number[]): AbortSignal[] {
  const signals: AbortSignal[] = [];
  vi.stubGlobal('fetch', async (_: string, { signal }: { signal: AbortSignal }) => {
    signals.push(signal);
    const pull = async (stream: ReadableStreamDefaultController) => {
      const pause = pausesMs.shift();
      if (pause === undefined) return stream.close();
      await new Promise((resolve) => setTimeout(resolve, pause));
      stream.enqueue(Uint8Array.of('x'.charCodeAt(0)));
    };
    return new Response(new ReadableStream({ pull }));
  });
  return signals;
}

/** Downloads a file, and returns its text or the error as a string. */
async function downloadTextOrError(): Promise<string> {
  const text = download('/module')
    .then((body) => new Response(body).text())
    .catch(String);
  await vi.advanceTimersByTimeAsync(10 * STALL_TIMEOUT_MS);
  return text;
}

test('a slow file may take longer than the limit while bytes keep arriving', async () => {
  serve([STALL_TIMEOUT_MS - 1, STALL_TIMEOUT_MS - 1, STALL_TIMEOUT_MS - 1]);
  expect(await downloadTextOrError()).toBe('xxx');
});

test('a file that stalls halfway fails, and its request is ended', async () => {
  const signals = serve([1, 2 * STALL_TIMEOUT_MS]);
  expect(await downloadTextOrError()).toBe('Error: no answer for /module in 20 s');
  expect(signals.map(({ aborted }) => aborted)).toEqual([true]);
});

test('a server that never answers fails', async () => {
  vi.stubGlobal('fetch', () => new Promise(() => {}));
  expect(await downloadTextOrError()).toBe('Error: no answer for /module in 20 s');
});

const MODULE_START = Uint8Array.of(0, 0x61, 0x73, 0x6d, 1, 0, 0, 0);

/** Replaces `fetch` with a server that sends the first bytes of a longer module, and then does `end`. */
function serveStart(end: (stream: ReadableStreamDefaultController) => void): void {
  vi.stubGlobal('fetch', async () => {
    const body = new ReadableStream({ start: (stream) => stream.enqueue(MODULE_START), pull: end });
    return new Response(body, { headers: { 'content-length': '1000' } });
  });
}

test.each([compileEngine, compilePlanner, compileLossSearch])(
  '%o says that its download broke off',
  async (compile) => {
    vi.useRealTimers();
    serveStart((stream) => stream.error(new TypeError('Load failed')));
    expect(await compile().catch(causeOf)).toBe('the download was interrupted');
    serveStart((stream) => stream.close());
    expect(await compile().catch(causeOf)).toBe('the download was interrupted');
  },
);

// Of the two headers, CORS safelists only `Content-Length`.
test('a file from another origin is complete although it was longer when compressed', async () => {
  const response = new Response('xxx', { headers: { 'content-length': '23' } });
  vi.stubGlobal('fetch', async () => Object.defineProperty(response, 'type', { value: 'cors' }));
  expect(await downloadTextOrError()).toBe('xxx');
});

test("a request that fails is not explained in the browser's words", async () => {
  vi.stubGlobal('fetch', () => Promise.reject(new TypeError('NetworkError when attempting to fetch resource.')));
  expect(await downloadTextOrError()).toBe('Error: no answer for /module');
});
