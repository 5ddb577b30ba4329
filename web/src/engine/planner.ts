// The planner as the page calls it. The worker's script is inlined and started from a blob, because a browser starts no
// worker from another origin, and the one-file build has no second file.

import type { Answer, Overview, Question } from './plan';
import { plannerModule } from './planner_module';
import { type PlannerInput, type PlannerReply, type PlannerRequest, serve } from './planner_service';
import PlannerWorker from './planner_worker?worker&inline';

/** The planner does not take the input. The message says why. */
export class PlannerRefusal extends Error {}

let compiling: Promise<WebAssembly.Module> | undefined;
let isLoaded = false;

export const isPlannerLoaded = (): boolean => isLoaded;

/** Once per page; after a failure the next call tries again. */
export function loadPlanner(): Promise<WebAssembly.Module> {
  compiling ??= plannerModule();
  compiling.then(
    () => {
      isLoaded = true;
    },
    () => {
      compiling = undefined;
    },
  );
  return compiling;
}

/** One call at a time: a new call stops the one before, whose promise then never settles. */
export class PlannerClient {
  #worker: Worker | null = null;
  #isBusy = false;
  #workersFail = false;

  overview(input: PlannerInput): Promise<Overview> {
    return this.#call(input, null);
  }

  /** The answer, and the same as plain text. */
  answer(input: PlannerInput, question: Question): Promise<[Answer, string]> {
    return this.#call(input, question);
  }

  stop(): void {
    this.#worker?.terminate();
    this.#worker = null;
    this.#isBusy = false;
  }

  async #call<Result>({ text, choices }: PlannerInput, question: Question | null): Promise<Result> {
    const request = { module: await loadPlanner(), text, choices, question };
    const reply = await this.#inWorker(request).catch(() => {
      // The host page's content security policy may forbid workers.
      this.#workersFail = true;
      return serve(request);
    });
    if ('json' in reply) return JSON.parse(reply.json);
    if ('refused' in reply) throw new PlannerRefusal(reply.refused);
    this.stop();
    throw new Error(reply.failed);
  }

  #inWorker(request: PlannerRequest): Promise<PlannerReply> {
    if (this.#isBusy) this.stop();
    return new Promise((resolve, reject) => {
      if (this.#workersFail) throw new Error('no worker');
      this.#worker ??= new PlannerWorker();
      this.#worker.onerror = reject;
      this.#worker.onmessage = ({ data }: MessageEvent<PlannerReply>) => {
        this.#isBusy = false;
        resolve(data);
      };
      this.#isBusy = true;
      this.#worker.postMessage(request);
    });
  }
}
