// Starts the engine once per page, for all elements, and restarts it after a Rust panic. The engine is a WebAssembly module plus
// its glue, the script that wasm-bindgen generates.

import { loadOnce, withTimeout } from './download';
import type { Engine, EngineHost } from './engine';
import { warmUp } from './warm_up';
import { compileEngine } from './wasm_modules';

/** Cached separately, so that the module is not downloaded again if only the glue fails. */
const loadModule = loadOnce(compileEngine);

/** Resolves to the engine and the means to restart it. It lacks `stories` and `storyText` until stories.ts adds them. */
export const loadEngine = loadOnce(async () => {
  if (typeof WebAssembly !== 'object') throw new Error('this browser has no WebAssembly');
  const gluePromise = withTimeout("the engine's script", import('../../engine/engine.js'));
  const [module, glue] = await Promise.all([loadModule(), gluePromise]);
  await glue.default({ module_or_path: module });
  const restartListeners = new Set<() => void>();
  const host: EngineHost = {
    engine: glue as unknown as Engine,
    restart() {
      glue.__wbg_reset_state();
      for (const rebuild of restartListeners) rebuild();
    },
    onRestart(rebuild) {
      restartListeners.add(rebuild);
      return () => restartListeners.delete(rebuild);
    },
    isPanic: (error) => error instanceof WebAssembly.RuntimeError,
  };
  warmUp(host);
  return host;
});
