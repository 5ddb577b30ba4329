// Calls a WebAssembly module that runs in a worker, or on the page's thread where workers are forbidden.
//
// A worker's script is inlined and started from a blob, because a browser starts no worker from another origin, and the
// one-file build has no second file.

export interface WorkerRequest<Input, Call> {
  module: WebAssembly.Module;
  /** Null means the same as in the request before: a paste can have many megabytes. */
  input: Input | null;
  call: Call;
}

/** `refused` is a message for the user; `failed` is an internal error. */
export type WorkerReply = { json: string } | { refused: string } | { failed: string };

/** The module rejected the input. The message says why. */
export class Refusal extends Error {}

export interface Service<Input, Call> {
  load(): Promise<WebAssembly.Module>;
  Worker: new () => Worker;
  /** What the worker does with a request. */
  serve(request: WorkerRequest<Input, Call>): Promise<WorkerReply>;
}

/** Calls with the same input are queued. A call with another input cancels the queued ones, whose promises never settle. */
export class WorkerClient<Input, Call> {
  readonly #service: Service<Input, Call>;
  #worker: Worker | null = null;
  /** The input that the worker has. */
  #inputInWorker: Input | null = null;
  #pendingCalls: { resolve: (reply: WorkerReply) => void; reject: (error: unknown) => void }[] = [];
  protected workersFail = false;

  constructor(service: Service<Input, Call>) {
    this.#service = service;
  }

  stop(): void {
    this.#worker?.terminate();
    this.#worker = null;
    this.#inputInWorker = null;
    this.#pendingCalls = [];
  }

  protected async call<Result>(input: Input, call: Call): Promise<Result> {
    const request = { module: await this.#service.load(), input, call };
    const reply = await this.#inWorker(request).catch(() => {
      // The host page's content security policy may forbid workers.
      this.workersFail = true;
      return this.#service.serve(request);
    });
    if ('json' in reply) return JSON.parse(reply.json);
    if ('refused' in reply) throw new Refusal(reply.refused);
    for (const { resolve } of this.#pendingCalls) resolve(reply);
    this.stop();
    throw new Error(reply.failed);
  }

  #inWorker(request: WorkerRequest<Input, Call>): Promise<WorkerReply> {
    if (this.#pendingCalls.length > 0 && request.input !== this.#inputInWorker) this.stop();
    return new Promise((resolve, reject) => {
      if (this.workersFail) throw new Error('no worker');
      this.#worker ??= new this.#service.Worker();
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
