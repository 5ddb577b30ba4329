// The planner as the page calls it. The worker's script is inlined and started from a blob, because a browser starts no
// worker from another origin, and the one-file build has no second file.

import type { AnswerView, Choices, Columns, LossReport, LossRequest, Overview, Question } from './plan';
import { plannerModule } from './planner_module';
import { type PlannerCall, type PlannerInput, type PlannerReply, type PlannerRequest, serve } from './planner_service';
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

/** Calls about the same input wait their turn. One about another input stops them, and their promises never settle. */
export class PlannerClient {
  #worker: Worker | null = null;
  /** The input that the worker has. */
  #sent: PlannerInput | null = null;
  #waiting: { resolve: (reply: PlannerReply) => void; reject: (error: unknown) => void }[] = [];
  #workersFail = false;

  /** Whether the text is a story for the stage, and nothing for the planner. */
  isStory(input: PlannerInput): Promise<boolean> {
    return this.#call(input, { want: 'is-story' });
  }

  overview(input: PlannerInput): Promise<Overview> {
    return this.#call(input, { want: 'overview' });
  }

  answer(input: PlannerInput, question: Question): Promise<AnswerView> {
    return this.#call(input, { want: 'answer', question });
  }

  /** The partitions to show beside an answer. */
  columns(input: PlannerInput, question: Question, filter: string, limit: number): Promise<Columns> {
    return this.#call(input, { want: 'columns', question, filter, limit });
  }

  /** Reports after each slice of a search for a lost record. The next slice is computed when its report is asked for. */
  async *findLoss(text: string, request: LossRequest): AsyncGenerator<LossReport> {
    // The search takes no choices.
    const input = { text, choices: {} as Choices };
    for (;;) {
      const report = await this.#call<LossReport>(input, { want: 'find-loss', request });
      yield report;
      if (report.outcome.kind !== 'searching') return;
      if (this.#workersFail) await new Promise((resume) => setTimeout(resume));
    }
  }

  stop(): void {
    this.#worker?.terminate();
    this.#worker = null;
    this.#sent = null;
    this.#waiting = [];
  }

  async #call<Result>(input: PlannerInput, call: PlannerCall): Promise<Result> {
    const request = { module: await loadPlanner(), input, call };
    const reply = await this.#inWorker(request).catch(() => {
      // The host page's content security policy may forbid workers.
      this.#workersFail = true;
      return serve(request);
    });
    if ('json' in reply) return JSON.parse(reply.json);
    if ('refused' in reply) throw new PlannerRefusal(reply.refused);
    for (const { resolve } of this.#waiting) resolve(reply);
    this.stop();
    throw new Error(reply.failed);
  }

  #inWorker(request: PlannerRequest): Promise<PlannerReply> {
    if (this.#waiting.length > 0 && request.input !== this.#sent) this.stop();
    return new Promise((resolve, reject) => {
      if (this.#workersFail) throw new Error('no worker');
      this.#worker ??= new PlannerWorker();
      this.#worker.onerror = (error) => {
        for (const call of this.#waiting.splice(0)) call.reject(error);
      };
      this.#worker.onmessage = ({ data }: MessageEvent<PlannerReply>) => this.#waiting.shift()?.resolve(data);
      this.#waiting.push({ resolve, reject });
      this.#worker.postMessage(request.input === this.#sent ? { ...request, input: null } : request);
      this.#sent = request.input;
    });
  }
}
