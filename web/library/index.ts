// highwater-library.js, which the package exports as `highwater-playground/engine`. This script only finds and loads
// the WebAssembly module of crates/library. Its types are in web/package/highwater-library.d.ts.

import init, { Cluster } from '../engine/library.js';
import stamp from '../engine/library.stamp?raw';
import type * as declared from '../package/highwater-library';
import { hasStamp } from '../src/engine/module_stamp';
import { explainUseAfterFree } from './freed';

type Source = NonNullable<declared.ClusterOptions['wasm']>;
type NodeProcess = { getBuiltinModule?(name: string): { readFile(path: string | URL): Promise<Uint8Array> } };

explainUseAfterFree(Cluster);

/** The attempts in progress, by address or bytes. A download that hangs must not hold up a call with another source. */
const attempts = new Map<unknown, Promise<unknown>>();
/** Set by the first attempt that has a module. A second instance would replace the memory of the existing clusters. */
let instance: Promise<unknown> | undefined;

export const createCluster: typeof declared.createCluster = async (story, options) => {
  const wasm = wasmOption(options ?? {});
  await (instance ?? load(wasm));
  return new Cluster(story);
};

const isAddress = (wasm: unknown) => typeof wasm === 'string' || wasm instanceof URL;

function wasmOption(options: declared.ClusterOptions): Source {
  if (typeof options !== 'object') throw new Error('options must be an object');
  const unknown = Object.keys(options).find((name) => name !== 'wasm');
  if (unknown !== undefined) throw new Error(`unknown option ${unknown}; the only option is wasm`);
  // Bundlers recognise this expression, and publish the file.
  const wasm = options.wasm ?? new URL(/* @vite-ignore */ './highwater-library.wasm', import.meta.url);
  if (isAddress(wasm) || wasm instanceof ArrayBuffer || ArrayBuffer.isView(wasm)) return wasm;
  throw new Error('wasm must be a URL or bytes');
}

function load(wasm: Source): Promise<unknown> {
  const key = isAddress(wasm) ? `${wasm}` : wasm;
  // After a failure, the next call may have better luck, or a better address.
  const attempt = attempts.get(key) ?? instantiate(wasm).finally(() => attempts.delete(key));
  attempts.set(key, attempt);
  return attempt;
}

async function instantiate(wasm: Source): Promise<void> {
  try {
    const module = await compileOwnModule(wasm);
    instance ??= init({ module_or_path: module });
  } catch (cause) {
    if (instance === undefined) throw loadError(wasm, cause);
  }
  await instance.catch((cause) => {
    // There may have been too little memory.
    instance = undefined;
    throw loadError(wasm, cause);
  });
}

/** After an upgrade, the browser's cache may still have the module of another build. */
async function compileOwnModule(wasm: Source): Promise<WebAssembly.Module> {
  const first = await compile(wasm);
  const module = hasStamp(first, stamp) || !isAddress(wasm) ? first : await compile(wasm, { cache: 'reload' });
  if (hasStamp(module, stamp)) return module;
  throw new Error('the module is not from the same build as this script');
}

async function compile(wasm: Source, request?: RequestInit): Promise<WebAssembly.Module> {
  if (!isAddress(wasm)) return WebAssembly.compile(wasm as BufferSource);
  // Node's `fetch` can't read files. An `import` of its file system would make bundlers warn.
  const files = (globalThis as { process?: NodeProcess }).process?.getBuiltinModule?.('node:fs/promises');
  if (files !== undefined && !/^(https?|data|blob):/.test(`${wasm}`))
    return compile(await files.readFile(`${wasm}`.startsWith('file:') ? new URL(wasm) : wasm));
  const response = await fetch(wasm, request);
  if (!response.ok) throw new Error(`status ${response.status}`);
  // Some servers answer a request for a missing file with their start page.
  if (response.headers.get('content-type')?.startsWith('text/html'))
    throw new Error('the server sent a web page instead');
  // In Firefox, a page that is left during `compileStreaming` can keep the site's next pages from compiling.
  return compile(await response.arrayBuffer());
}

function loadError(wasm: Source, cause: unknown): Error {
  const from = isAddress(wasm) ? ` from ${wasm}` : '';
  // Vite still moves this script into its cache if a dependency imports it, or `optimizeDeps.include` names it.
  const advice = from.endsWith('/deps/highwater-library.wasm')
    ? "Add optimizeDeps: { exclude: ['highwater-playground'] } to Vite's configuration."
    : 'Pass the URL or the bytes of highwater-library.wasm as the option wasm.';
  return new Error(`The engine could not be loaded${from} (${cause}). ${advice}`, { cause });
}
