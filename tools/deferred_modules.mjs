// @ts-check

/** Rust modules whose paths contain one of these load after the engine's core, with everything that only they call. */
export const deferredModules = [
  ...['::raft', '::group', '::txn', '::coordinator'],
  ...['scenario::printed', 'scenario::rebuild', 'scenario::checking', 'scenario::recording'],
  ...['simulation::invariant', 'simulation::restore'],
  ...['view::why', 'view::read_why', 'view::travelled', 'view::check'],
];
