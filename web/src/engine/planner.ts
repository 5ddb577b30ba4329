// The page's client for the planner, which answers questions about a pasted cluster and runs in a worker.

import { loadingOnce } from './download';
import type { AnswerView, Columns, Overview, Question } from './plan';
import { plannerModule } from './planner_module';
import { type PlannerCall, type PlannerInput, serve } from './planner_service';
import PlannerWorker from './planner_worker?worker&inline';
import { WorkerClient } from './worker_client';

let isLoaded = false;

export const isPlannerLoaded = (): boolean => isLoaded;

export const loadPlanner = loadingOnce(async () => {
  const module = await plannerModule();
  isLoaded = true;
  return module;
});

export class PlannerClient extends WorkerClient<PlannerInput, PlannerCall> {
  constructor() {
    super({ load: loadPlanner, Worker: PlannerWorker, serve });
  }

  /** Whether the text is a story, rather than the output of Kafka's tools. */
  isStory(input: PlannerInput): Promise<boolean> {
    return this.call(input, { want: 'is-story' });
  }

  overview(input: PlannerInput): Promise<Overview> {
    return this.call(input, { want: 'overview' });
  }

  answer(input: PlannerInput, question: Question): Promise<AnswerView> {
    return this.call(input, { want: 'answer', question });
  }

  /** The partitions to show beside an answer. */
  columns(input: PlannerInput, question: Question, filter: string, limit: number): Promise<Columns> {
    return this.call(input, { want: 'columns', question, filter, limit });
  }
}
