// The page's client for the planner, which answers questions about a pasted cluster and runs in a worker.

import { loadOnce } from './download';
import type { AnswerView, Columns, Overview } from './plan';
import { type PlannerCall, type PlannerInput, serve } from './planner_service';
import PlannerWorker from './planner_service?worker&inline';
import { compilePlanner } from './wasm_modules';
import { WorkerClient } from './worker_client';

/** What the planner returns for each kind of call. */
type PlannerResults = { 'is-story': boolean; overview: Overview; answer: AnswerView; columns: Columns };

export let isPlannerLoaded = false;

export const loadPlanner = loadOnce(async () => {
  const module = await compilePlanner();
  isPlannerLoaded = true;
  return module;
});

export class PlannerClient extends WorkerClient<PlannerInput, PlannerCall> {
  protected loadModule = loadPlanner;
  protected WorkerScript = PlannerWorker;
  protected serve = serve;

  ask<Call extends PlannerCall>(input: PlannerInput, call: Call): Promise<PlannerResults[Call['kind']]> {
    return this.call(input, call);
  }
}
