// The page's client for the planner, a WebAssembly module that runs in a worker. The planner reads pasted output of
// Kafka's tools, and answers questions about that cluster, such as whether a broker can be restarted safely and by
// which steps.

import { loadOnce } from '../../src/engine/download';
import { compilePlanner } from '../../src/engine/wasm_modules';
import type { AnswerView, Columns, Overview } from '../../types/plan';
import type { PlannerCall, PlannerInput } from './planner_service';
import { loadWorker, WorkerClient } from './worker_client';

/**
 * What each kind of call returns: whether the paste is a story to play instead; what may be stored of the paste; the
 * cluster's brokers, topics and groups; the verdict on a question, with the steps to take; and the partitions for the
 * grid beside that verdict, one for each column.
 */
type PlannerResults = {
  'is-story': boolean;
  'storable-text': string | null;
  overview: Overview;
  answer: AnswerView;
  columns: Columns;
};

export let isPlannerLoaded = false;

export const loadPlanner = loadOnce(async () => {
  const worker = await loadWorker(() => import('./planner_worker'), compilePlanner);
  isPlannerLoaded = true;
  return worker;
});

export class PlannerClient extends WorkerClient<PlannerInput, PlannerCall> {
  protected load = loadPlanner;

  ask<Call extends PlannerCall>(input: PlannerInput, call: Call): Promise<PlannerResults[Call['kind']]> {
    return this.call(input, call);
  }
}
