// The worker's script that searches for faults that lose a record. Each call computes a slice of the search and reports
// the progress.

import init, { LossCheck } from '../../engine/loss.js';
import type { LossRequest } from './plan';
import { createService } from './worker_service';

export interface LossInput {
  /** A story, a paste or settings, as `request.source` says. It describes the cluster to test. */
  text: string;
  request: LossRequest;
}

/** Steps of the engine in one slice: about 50 ms, which the page's thread can bear where workers are forbidden. */
const SLICE_STEPS = 8_000;

export const serve = createService<LossInput, null, LossCheck>(
  init,
  ({ text, request }) => new LossCheck(text, JSON.stringify(request)),
  (getSearch) => getSearch().advance(SLICE_STEPS),
);
