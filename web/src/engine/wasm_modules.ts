// Downloads and compiles the three WebAssembly modules: the engine, the planner (for pasted clusters) and the search
// for a lost record. The build of `highwater.html` replaces this file and inlines the modules
// (web/one_file.config.mjs). Each `new URL` has a literal file name, by which an embedder's bundler finds and publishes
// the file.

import { type DownloadOptions, download, engineProgress } from './download';
import { isServedFromPackage, packageUrl } from './package_url';

export async function compileEngine(cache?: RequestCache): Promise<WebAssembly.Module> {
  const plain = new URL(/* @vite-ignore */ './highwater-playground.wasm', import.meta.url);
  return compileSmallest('highwater-playground.wasm.xz', plain, { cache, progress: engineProgress });
}

export async function compilePlanner(cache?: RequestCache): Promise<WebAssembly.Module> {
  const plain = new URL(/* @vite-ignore */ './highwater-playground.planner.wasm', import.meta.url);
  return compileSmallest('highwater-playground.planner.wasm.xz', plain, { cache });
}

export async function compileLossSearch(cache?: RequestCache): Promise<WebAssembly.Module> {
  const plain = new URL(/* @vite-ignore */ './highwater-playground.loss.wasm', import.meta.url);
  return compileSmallest('highwater-playground.loss.wasm.xz', plain, { cache });
}

/**
 * Prefers the module packed with xz, which is a quarter smaller than with a server's gzip. Only the package's own
 * folder has that file; a bundler publishes only the plain one.
 */
function compileSmallest(packedFile: string, plain: URL, options: DownloadOptions): Promise<WebAssembly.Module> {
  const compilePlain = async () => compile(await download(plain, options));
  return isServedFromPackage ? compilePacked(packedFile, options).catch(compilePlain) : compilePlain();
}

async function compilePacked(file: string, options: DownloadOptions): Promise<WebAssembly.Module> {
  const packed = download(packageUrl(file), options);
  const decoder = import('xz-decompress');
  // If the decoder fails to load, cancel the xz download, which would compete with that of the plain file.
  decoder.catch(async () => (await packed).cancel()).catch(() => {});
  const [bytes, { default: xz }] = await Promise.all([packed, decoder]);
  return compile(new xz.XzReadableStream(bytes));
}

/**
 * Compiles a module once all of it has arrived. In Firefox, a page that is left during `compileStreaming` can keep the
 * site's next pages from compiling theirs.
 */
async function compile(bytes: ReadableStream<Uint8Array>): Promise<WebAssembly.Module> {
  // A `Response` would report a failed download in the browser's words.
  const chunks: BlobPart[] = [];
  await bytes.pipeTo(new WritableStream({ write: (chunk) => void chunks.push(chunk.slice()) }));
  return WebAssembly.compile(await new Blob(chunks).arrayBuffer());
}
