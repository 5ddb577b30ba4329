// highwater-library.js, which the package exports as `highwater-playground/engine`. This script only finds and loads
// the WebAssembly module of crates/library. Its types are in web/package/highwater-library.d.ts.

import init, { Cluster } from '../engine/library.js';
import type * as declared from '../package/highwater-library';

type Source = NonNullable<declared.ClusterOptions['wasm']>;
type NodeProcess = { getBuiltinModule?(name: string): { readFile(path: string | URL): Promise<Uint8Array> } };

let loading: Promise<unknown> | undefined;

export const createCluster: typeof declared.createCluster = async (story, options) => {
  const wasm = wasmOption(options ?? {});
  loading ??= load(wasm).catch((cause) => {
    // The next call may have better luck, or a better address.
    loading = undefined;
    const from = isAddress(wasm) ? ` from ${wasm}` : '';
    const advice = 'Pass the URL or the bytes of highwater-library.wasm as the option wasm.';
    throw new Error(`The engine could not be loaded${from} (${cause}). ${advice}`, { cause });
  });
  await loading;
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

async function load(wasm: Source): Promise<unknown> {
  // Node's `fetch` can't read files. An `import` of its file system would make bundlers warn.
  const files = (globalThis as { process?: NodeProcess }).process?.getBuiltinModule?.('node:fs/promises');
  if (files === undefined || !isAddress(wasm) || /^(https?|data|blob):/.test(`${wasm}`))
    return init({ module_or_path: wasm as string | URL | BufferSource });
  const path = `${wasm}`.startsWith('file:') ? new URL(wasm) : wasm;
  return init({ module_or_path: (await files.readFile(path)) as BufferSource });
}
