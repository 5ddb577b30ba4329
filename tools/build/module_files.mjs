// @ts-check
// The WebAssembly modules in web/engine.

/**
 * The WebAssembly modules that run in a worker: the planner, and the search for a lost record. Each is compiled from
 * the crate `NAME_bindings`, and started by `web/features/workers/NAME_worker.ts`.
 */
export const WORKERS = ['planner', 'loss'];

/**
 * A module's file, the stamp that its scripts expect it to have, and the stamps of the steps that build it.
 * @param {string} name `engine`, `library`, or one of `WORKERS`.
 */
export const moduleFiles = (name) => ({
  module: `web/engine/${name}_bg.wasm`,
  sourceStamp: `web/engine/${name}.stamp`,
  builtStamp: `web/engine/.${name}-built-from`,
  optimisedStamp: `web/engine/.${name}-optimised-from`,
  packedStamp: `web/engine/.${name}-packed-from`,
});
