// @ts-check

/** Rust modules whose names begin like this load after the engine's core, with everything that only they call. */
export const deferredModules = ['raft', 'group', 'txn', 'coordinator', 'printed'];
