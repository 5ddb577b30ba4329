// The order in which the engine and the module of *Check* are downloaded. Side by side, both would arrive late, and the
// xz decoder takes only one file at a time anyway.

import engineStamp from '../../engine/engine.stamp?raw';
import { loadOnce } from './download';
import { stampedModule } from './module_stamp';
import { compileEngine, compileLossSearch } from './wasm_modules';

let downloadAhead: Promise<unknown> | undefined;

/** Its stamp is not checked yet, because the script that expects it comes later. */
export const loadLossModule = loadOnce(compileLossSearch);

/** Cached apart from the engine's script, so that the module is not downloaded again if only that fails. */
export const loadEngineModule = loadOnce(async () => {
  await downloadAhead;
  return stampedModule(engineStamp, compileEngine);
});

/**
 * For a page that opens on *Check*, whose answer needs no engine. Its `script` goes first, because that has the answer
 * for the default settings. A failure is reported when the file is needed.
 */
export function loadCheckFirst(script: Promise<unknown>): void {
  downloadAhead = script.then(loadLossModule).catch(() => {});
}
