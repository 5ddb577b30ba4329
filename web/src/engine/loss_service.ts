// Computes one slice of a search for a lost record. It runs in a worker, or on the page's thread where workers are forbidden.

import init, { LossSearch } from '../../engine/loss.js';
import type { LossRequest } from './plan';
import type { WorkerReply, WorkerRequest } from './worker_client';

export interface LossInput {
  text: string;
  request: LossRequest;
}

/** Steps of the engine in one slice. Where that runs on the page's thread, it takes about 50 ms. */
const SLICE_STEPS = 8_000;

let current: { input: LossInput; search: LossSearch } | null = null;
let wasmReady: Promise<unknown> | undefined;

export async function serve({ module, input }: WorkerRequest<LossInput, null>): Promise<WorkerReply> {
  try {
    wasmReady ??= init({ module_or_path: module });
    await wasmReady;
    if (input !== null && input !== current?.input) {
      current?.search.free();
      // Cleared first, so that the freed search is not kept if the constructor throws.
      current = null;
      current = { input, search: new LossSearch(input.text, JSON.stringify(input.request)) };
    }
    if (current === null) throw new Error('the search has no input');
    return { json: current.search.advance(SLICE_STEPS) };
  } catch (error) {
    if (typeof error === 'string') return { refused: error };
    current = null;
    wasmReady = undefined;
    return { failed: String(error) };
  }
}
