// The page's client for the search for faults that lose a record. The search runs in a worker, a short slice at a time.

import { loadOnce } from './download';
import type { LossInput } from './loss_service';
import type { CheckReport } from './plan';
import { compileLossSearch } from './wasm_modules';
import { loadWorker, WorkerClient } from './worker_client';

export const loadLossSearch = loadOnce(() => loadWorker(compileLossSearch(), () => import('./loss_worker')));

/** Every call means "compute the next slice", so a call carries no data: it is always null. */
export class LossClient extends WorkerClient<LossInput, null> {
  protected load = loadLossSearch;

  /** Yields a report after each slice. The next slice is computed only when the caller asks for the next report. */
  async *search(input: LossInput): AsyncGenerator<CheckReport> {
    for (;;) {
      const report = await this.call<CheckReport>(input, null);
      yield report;
      if (report.isDone) return;
      // Without a worker the search runs on the page's thread, so let the page draw between slices.
      if (this.areWorkersForbidden) await new Promise((resume) => setTimeout(resume));
    }
  }
}
