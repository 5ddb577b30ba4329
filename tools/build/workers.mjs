// @ts-check

/**
 * The WebAssembly modules that run in a worker: the planner, and the search for a lost record. Each is compiled from
 * the crate `NAME_bindings`, and started by `web/src/engine/NAME_worker.ts`.
 */
export const WORKERS = ['planner', 'loss'];
