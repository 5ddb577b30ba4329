// @ts-check
// The library's declarations as the npm package has them: one file that needs neither the DOM's types nor Node's.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../run/command.mjs';

/** @param {string} file */
const read = (file) => readFileSync(join(root, file), 'utf8');

/**
 * wasm-bindgen can't declare an overload. It comes first, so that `ReturnType` still gives the general result.
 *
 * In a wrapper such as `{ events: (options) => … }`, TypeScript infers `options` only if both signatures have the same
 * type parameters. The general one requires two, so that `events<'isr'>` still selects only the first.
 */
const EVENTS_OF_TYPES = `    /**
     * The events of these types in a period, oldest first. The period includes \`since\`, and leaves out \`before\`.
     */
    events<Type extends ClusterEvent["type"], _Unused = never>(
        options: EventsOptions & { types: ReadonlyArray<Type> },
    ): Extract<ClusterEvent, { type: Type }>[];
`;
const ALL_EVENTS = '    events<_Type extends ClusterEvent["type"], _Unused>(';

/** @param {string} text @param {RegExp} pattern @param {string} replacement */
function replaced(text, pattern, replacement) {
  if (!pattern.test(text)) throw new Error(`The library's declarations no longer have ${pattern}.`);
  return text.replace(pattern, () => replacement);
}

export function libraryTypes() {
  let generated = read('web/engine/library.d.ts');
  // `createCluster` loads the module and calls the constructor, so users get neither.
  generated = replaced(generated, /^export type InitInput.*/ms, '');
  generated = replaced(generated, /^ +\/\*\*\n(?: +\* .*\n)+ +\*\/\n +constructor\(.*\n/m, '');
  generated = replaced(generated, /^export class Cluster/m, 'export interface Cluster');
  generated = replaced(generated, /^(?= +\/\*\*\n(?: +\* .*\n)+ +\*\/\n +events\()/m, EVENTS_OF_TYPES);
  generated = replaced(generated, /^ +events\(/m, ALL_EVENTS);
  // Without this library of TypeScript's, `Symbol.dispose` is unknown to a project with an older target.
  const reference = '/// <reference lib="esnext.disposable" />\n';
  const written = read('web/package/highwater-library.d.ts');
  return reference + replaced(written, /^\/\/ In the package.*\nimport .*\n\n/m, generated);
}
