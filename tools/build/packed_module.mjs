// @ts-check
// Packs a WebAssembly module of web/engine with xz.

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import SevenZip from '7z-wasm';
import { root } from '../run/command.mjs';
import { once } from '../run/stamp.mjs';
import { moduleFiles } from './module_files.mjs';

/**
 * The browser allocates the whole dictionary (d). WebAssembly is not aligned to words (pb). Matches may be long (fb).
 */
const SMALLEST = ['-mx=9', '-m0=LZMA2:d=2m:lc=4:pb=0:fb=273'];
/** For a quick build, whose size doesn't matter. */
const FASTEST = ['-mx=1'];

/** Packing takes seconds, so the result is kept beside the module. @param {string} name */
export async function packedModule(name) {
  const { module, optimisedStamp, packedStamp } = moduleFiles(name);
  const file = join(root, `${module}.xz`);
  await once(packedStamp, [module, 'tools/build/packed_module.mjs'], async () => {
    const { FS, callMain } = await SevenZip({ print() {} });
    FS.writeFile('module', readFileSync(join(root, module)));
    callMain(['a', '-txz', ...(existsSync(join(root, optimisedStamp)) ? SMALLEST : FASTEST), 'module.xz', 'module']);
    writeFileSync(file, FS.readFile('module.xz'));
  });
  return readFileSync(file);
}
