// @ts-check
// Every parameter and result of the WebAssembly modules has a TypeScript type. wasm-bindgen declares a `JsValue`
// as `any` unless the export names its type. A misspelt name would be `any` too, because `tsc` skips declaration files.
//
// The recorded types of the workers' modules must be those of the last build. `BLESS=1` records them first.

import { WORKERS } from '../build/module_files.mjs';
import { hasRecordedTypes, recordedTypes, recordTypes } from '../build/worker_types.mjs';
import { read, report } from './files.mjs';

if (process.env.BLESS) WORKERS.forEach(recordTypes);

report([
  ...['glue', 'library', ...WORKERS].flatMap((name) => problems(`web/engine/${name}.d.ts`)),
  ...WORKERS.filter((name) => !hasRecordedTypes(name)).map(
    (name) => `${recordedTypes(name)} is out of date; \`npm run check\` writes it`,
  ),
]);

/** @param {string} file */
function problems(file) {
  const code = read(file).replace(/\/\*.*?\*\//gs, '');
  const untyped = code.split('\n').filter((line) => /\bany\b/.test(line));
  const unknown = [...code.matchAll(/\b(view|explain)\.(\w+)/g)].filter(
    ([, module, name]) => !read(`web/types/${module}.ts`).includes(`export type ${name} `),
  );
  return [
    ...untyped.map((line) => `${file}: add unchecked_return_type or unchecked_param_type to ${line.trim()}`),
    ...unknown.map(([type]) => `${file}: there is no type ${type}`),
  ];
}
