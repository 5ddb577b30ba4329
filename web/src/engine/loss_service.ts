// The worker's script for the search for a lost record. Each call computes its next slice and returns a report of its progress.

import init, { LossSearch } from '../../engine/loss.js';
import type { LossRequest } from './plan';
import { createService } from './worker_service';

export interface LossInput {
  /** The pasted text, whose settings are searched. */
  text: string;
  request: LossRequest;
}

/** Steps of the engine in one slice. Where that runs on the page's thread, it takes about 50 ms. */
const SLICE_STEPS = 8_000;

export const serve = createService<LossInput, null, LossSearch>(
  init,
  ({ text, request }) => new LossSearch(text, JSON.stringify(request)),
  (search) => search().advance(SLICE_STEPS),
);
