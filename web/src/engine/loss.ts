// The page's client for the search for a lost record, which runs in a worker.

import { loadOnce } from './download';
import { type LossInput, serve } from './loss_service';
import LossWorker from './loss_service?worker&inline';
import type { LossReport } from './plan';
import { compileLossSearch } from './wasm_modules';
import { WorkerClient } from './worker_client';

export const loadLossSearch = loadOnce(compileLossSearch);

export class LossClient extends WorkerClient<LossInput, null> {
  protected loadModule = loadLossSearch;
  protected WorkerScript = LossWorker;
  protected serve = serve;

  /** Reports after each slice of the search. The next slice is computed when its report is asked for. */
  async *search(input: LossInput): AsyncGenerator<LossReport> {
    for (;;) {
      const report = await this.call<LossReport>(input, null);
      yield report;
      if (report.outcome.kind !== 'searching') return;
      // Without a worker the search runs on the page's thread, so let the page draw between slices.
      if (this.areWorkersForbidden) await new Promise((resume) => setTimeout(resume));
    }
  }
}
