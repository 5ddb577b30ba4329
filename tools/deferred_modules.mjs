// @ts-check

/**
 * Rust modules that load after the engine's core, with everything that only they call, and the part that each belongs to.
 * The first pattern that matches a module's path counts. web/src/engine/deferred.ts says which stories need which part.
 * @type {[part: string, path: RegExp][]}
 */
const modules = [
  // Any story may need the parser.
  ['core', /^scenario::language::/],
  ['checks', /^simulation::invariant::/],
  ['extras', /::(raft|group|txn|coordinator)[a-z_]*::/],
  ['tools', /^scenario::printed::/],
  ['extras', /^(scenario::(rebuild|checking|recording)|simulation::restore|view::(why|read_why|travelled|check))::/],
];

export const deferredParts = ['tools', 'checks', 'extras'];

/** @param {string} name a function's name as Binaryen escapes it, such as `<a::B\20as\20c::D>::f` */
export function partOf(name) {
  // Only the leading path counts: `drop_in_place<Option<raft::Node>>` also runs for `None`.
  const path = name.match(/^<?([\w:]*)/)?.[1] ?? '';
  return modules.find(([, pattern]) => pattern.test(path))?.[0] ?? 'core';
}
