// Links the engine's core with its deferred part: the code for quorums, groups, transactions, tools, invariants and Why?
// tools/split_engine.mjs cuts the two apart. The deferred part downloads as soon as the core runs.

import { beside } from './beside';

const FILE = 'highwater-playground.deferred.wasm';

/** False while no engine runs, and when the whole engine was loaded as one file. */
let isSplit = false;
let module: WebAssembly.Module | undefined;
let loading: Promise<void> | undefined;

/** Whether a story should wait for the deferred part. A wrong guess costs only time: see `loadBlocking`. */
export function mayUseDeferred(story: string): boolean {
  return /^(?!\s*(#|say\b)).*(controllers|process\.roles|quorum|group|transaction|print|describe|offsets|console|list|reassign|rule|restore)/im.test(
    story,
  );
}

/** Rejects if the download fails; the next call tries again. */
export async function loadDeferred(): Promise<void> {
  if (!isSplit || module !== undefined) return;
  loading ??= download().finally(() => {
    loading = undefined;
  });
  await loading;
}

async function download(): Promise<void> {
  const response = await fetch(beside(FILE));
  if (!response.ok) throw new Error(`status ${response.status} for ${response.url}`);
  module ??= await WebAssembly.compile(await response.arrayBuffer());
}

/** The last resort, when the core calls a deferred function during the download. WebAssembly cannot wait for a promise. */
function loadBlocking(): WebAssembly.Module {
  const request = new XMLHttpRequest();
  request.open('GET', beside(FILE), false);
  // A synchronous request can only return text. In this encoding each character's low byte is one byte of the file.
  request.overrideMimeType('text/plain; charset=x-user-defined');
  request.send();
  return new WebAssembly.Module(Uint8Array.from(request.responseText, (character) => character.charCodeAt(0)));
}

function instantiate(imports: WebAssembly.Imports): WebAssembly.Exports {
  try {
    module ??= loadBlocking();
    return new WebAssembly.Instance(module, imports).exports;
  } catch (error) {
    // The core is abandoned in the middle of a call, so it has to be restarted as after a panic.
    throw new WebAssembly.RuntimeError(`${FILE} did not load: ${error}`);
  }
}

/** Adds the deferred functions to the imports of one engine instance. The build makes the glue call this. */
export function withDeferred(imports: WebAssembly.Imports, core: () => WebAssembly.Exports): WebAssembly.Imports {
  let functions: WebAssembly.Exports | undefined;
  const get = (_: unknown, name: string) => {
    isSplit = true;
    return (...values: unknown[]) => {
      functions ??= instantiate({ ...imports, core: core() });
      return (functions[name] as (...values: unknown[]) => unknown)(...values);
    };
  };
  return { ...imports, deferred: new Proxy<WebAssembly.ModuleImports>({}, { get }) };
}
