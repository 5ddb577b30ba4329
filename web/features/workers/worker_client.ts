// Calls a WebAssembly module that runs in a worker, or on the page's thread where workers are forbidden.
// An `Input` is the data to work on, such as a paste. A `Call` is one request about that input.
// A worker's script is inlined and started from a blob, because a browser starts no worker from another origin, and the
// single-file page `highwater.html` has no second file.

import { type CompileModule, stampedModule } from '../../src/engine/module_stamp';
import type { Service, WorkerReply, WorkerRequest } from './worker_service';

/** The module rejected the input. The message says why. */
export class InvalidInputError extends Error {}

interface WorkerCode<Input, Call> {
  WorkerScript: new () => Worker;
  /** The function that the worker runs. It is called directly if there can be no worker. */
  serve: Service<Input, Call>;
  /** The stamp of the module that this script was built with. */
  stamp: string;
}

type LoadedWorker<Input, Call> = WorkerCode<Input, Call> & { module: WebAssembly.Module };

/**
 * Requests the script only once the module has arrived, so that the module's absence is what gets reported. `compiling`
 * is for a module whose download the page shares with others.
 */
export async function loadWorker<Input, Call>(
  importCode: () => Promise<WorkerCode<Input, Call>>,
  compile: CompileModule,
  compiling = compile(),
): Promise<LoadedWorker<Input, Call>> {
  const downloaded = await compiling;
  const code = await importCode();
  return { ...code, module: await stampedModule(code.stamp, compile, downloaded) };
}

/**
 * Calls with the same input are queued. A call with another input cancels the queued ones, whose promises never settle.
 */
export abstract class WorkerClient<Input, Call> {
  protected abstract load: () => Promise<LoadedWorker<Input, Call>>;
  protected areWorkersForbidden = false;
  #worker: Worker | null = null;
  #inputInWorker: Input | null = null;
  #pendingCalls: { resolve: (reply: WorkerReply) => void; reject: (error: unknown) => void }[] = [];

  stop(): void {
    this.#worker?.terminate();
    this.#worker = this.#inputInWorker = null;
    this.#pendingCalls = [];
  }

  protected async call<Result>(input: Input, call: Call): Promise<Result> {
    const { module, WorkerScript, serve } = await this.load();
    const request = { module, input, call };
    const reply = await this.#postToWorker(WorkerScript, request).catch(() => {
      // The host page's content security policy may forbid workers.
      this.areWorkersForbidden = true;
      return serve(request);
    });
    if ('json' in reply) return JSON.parse(reply.json);
    if ('invalidInput' in reply) throw new InvalidInputError(reply.invalidInput);
    // After an internal error the worker is unusable, so the queued calls fail too.
    for (const { resolve } of this.#pendingCalls) resolve(reply);
    this.stop();
    throw new Error(reply.internalError);
  }

  #postToWorker(WorkerScript: new () => Worker, request: WorkerRequest<Input, Call>): Promise<WorkerReply> {
    if (this.#pendingCalls.length > 0 && request.input !== this.#inputInWorker) this.stop();
    return new Promise((resolve, reject) => {
      if (this.areWorkersForbidden) throw new Error('no worker');
      this.#worker ??= new WorkerScript();
      this.#worker.onerror = (error) => {
        for (const call of this.#pendingCalls.splice(0)) call.reject(error);
      };
      this.#worker.onmessage = ({ data }: MessageEvent<WorkerReply>) => this.#pendingCalls.shift()?.resolve(data);
      this.#pendingCalls.push({ resolve, reject });
      this.#worker.postMessage(request.input === this.#inputInWorker ? { ...request, input: null } : request);
      this.#inputInWorker = request.input;
    });
  }
}
