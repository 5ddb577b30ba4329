// Links the engine's core with its deferred parts, which tools/split_engine.mjs cuts out. A part that the story needs downloads
// with the core, and the others once it runs.

import { beside, hasPageBeside } from './beside';

/** Each part, and the words by which a story asks for it. */
const triggers = {
  /** What Kafka's tools print. */
  tools: /print|describe|offsets|console|list|reassign|kafka-/i,
  /** The invariants, which are watched once a rule is off. */
  checks: /rule/i,
  /** Quorums, groups, transactions, pasted clusters and Why? */
  extras: /controllers|controller-ids|process\.roles|quorum|group|transaction|restore/i,
};

export type Part = keyof typeof triggers;
export const PARTS = Object.keys(triggers) as Part[];

/** False while no engine runs, and when the whole engine was loaded as one file. */
let isSplit = false;
const modules: Partial<Record<Part, WebAssembly.Module>> = {};
const downloads: Partial<Record<Part, Promise<void>>> = {};

const fileOf = (part: Part) => `highwater-playground.${part}.wasm`;

/** The parts that a story should wait for. A wrong guess costs only time: see `loadBlocking`. */
export function partsFor(story: string): Part[] {
  const commands = story.split(/[\r\n]/).filter((line) => !/^\s*(#|say\b)/i.test(line));
  return PARTS.filter((part) => commands.some((line) => triggers[part].test(line)));
}

/** Call it once the core runs. Rejects if a download fails; the next call tries again. */
export async function loadDeferred(parts = PARTS): Promise<void> {
  if (isSplit) await Promise.all(parts.map(load));
}

/** Starts the downloads before the core has arrived. `loadDeferred` reports a failure. */
export function prefetchDeferred(parts: Part[]): void {
  if (hasPageBeside) for (const part of parts) load(part).catch(() => {});
}

async function load(part: Part): Promise<void> {
  if (modules[part] !== undefined) return;
  downloads[part] ??= download(part).finally(() => delete downloads[part]);
  await downloads[part];
}

async function download(part: Part): Promise<void> {
  const response = await fetch(beside(fileOf(part)));
  if (!response.ok) throw new Error(`status ${response.status} for ${response.url}`);
  modules[part] ??= await WebAssembly.compile(await response.arrayBuffer());
}

/** The last resort, when a function is called while its part downloads. WebAssembly cannot wait for a promise. */
function loadBlocking(part: Part): WebAssembly.Module {
  const request = new XMLHttpRequest();
  request.open('GET', beside(fileOf(part)), false);
  // A synchronous request can only return text. In this encoding each character's low byte is one byte of the file.
  request.overrideMimeType('text/plain; charset=x-user-defined');
  request.send();
  return new WebAssembly.Module(Uint8Array.from(request.responseText, (character) => character.charCodeAt(0)));
}

function moduleOf(part: Part): WebAssembly.Module {
  modules[part] ??= loadBlocking(part);
  return modules[part];
}

/** Adds the deferred functions to the imports of one engine instance. The build makes the glue call this. */
export function withDeferred(
  glue: WebAssembly.Imports,
  core: () => WebAssembly.Exports,
  compiled = moduleOf,
): WebAssembly.Imports {
  const imports = { ...glue };
  const instantiate = (part: Part) => {
    try {
      return new WebAssembly.Instance(compiled(part), { ...imports, core: core() }).exports;
    } catch (error) {
      // The core is abandoned in the middle of a call, so it has to be restarted as after a panic.
      throw new WebAssembly.RuntimeError(`${fileOf(part)} did not load: ${error}`);
    }
  };
  for (const part of PARTS) {
    let functions: WebAssembly.Exports | undefined;
    const get = (_: unknown, name: string) => {
      isSplit = true;
      return (...values: unknown[]) => {
        functions ??= instantiate(part);
        return (functions[name] as (...values: unknown[]) => unknown)(...values);
      };
    };
    imports[part] = new Proxy<WebAssembly.ModuleImports>({}, { get });
  }
  return imports;
}
