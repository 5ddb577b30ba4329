// The page's client for the worker that answers "Would our settings lose a record?".

import { loadOnce } from '../../src/engine/download';
import { loadLossModule } from '../../src/engine/module_order';
import { compileLossSearch } from '../../src/engine/wasm_modules';
import type { CheckReport, Decision, Incident, IncidentRuns } from '../../types/plan';
import type { LossCall, LossInput } from './loss_service';
import { loadWorker, WorkerClient } from './worker_client';

export const loadLossSearch = loadOnce(() =>
  loadWorker(() => import('./loss_worker'), compileLossSearch, loadLossModule()),
);

export class LossClient extends WorkerClient<LossInput, LossCall> {
  protected load = loadLossSearch;

  decide(input: LossInput): Promise<Decision> {
    return this.call(input, 'decide');
  }

  play(input: LossInput, incident: Incident): Promise<IncidentRuns> {
    return this.call(input, { incident });
  }

  /** Computes the next short slice of the search for the shortest attack. */
  async searchOn(input: LossInput): Promise<CheckReport> {
    const report = await this.call<CheckReport>(input, 'search');
    // Without a worker the search runs on the page's thread, so let the page draw between slices.
    if (this.areWorkersForbidden) await new Promise((resume) => setTimeout(resume));
    return report;
  }
}
