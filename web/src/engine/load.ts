// Loads the WebAssembly module and its glue (wasm-bindgen's script) once per page, for all elements, and restarts it after a panic.

import { inTime, loadingOnce } from './download';
import type { EngineHost } from './engine';
import { engineModule } from './module';
import { type EngineExports, withStories } from './stories';
import { warmUp } from './warm_up';

export type EngineLoad =
  | { host: EngineHost }
  | { failed: { kind: 'no-webassembly' } | { kind: 'engine-did-not-load'; detail: string } };

/** Cached separately, so that the module is not downloaded again if only the glue fails. */
const loadModule = loadingOnce(engineModule);
const loadHost = loadingOnce(start);
const restartListeners = new Set<() => void>();

/** An engine that knows no shipped story. Never rejects; after a failure the next call tries again. */
export async function loadEngine(): Promise<EngineLoad> {
  if (typeof WebAssembly !== 'object') return { failed: { kind: 'no-webassembly' } };
  return loadHost().then((host) => ({ host }), failedLoad);
}

export function failedLoad(error: unknown): EngineLoad {
  return { failed: { kind: 'engine-did-not-load', detail: error instanceof Error ? error.message : String(error) } };
}

async function start(): Promise<EngineHost> {
  const [module, glue] = await Promise.all([
    loadModule(),
    inTime("the engine's script", import('../../engine/engine.js')),
  ]);
  await glue.default({ module_or_path: module });
  const host: EngineHost = {
    engine: withStories(glue as unknown as EngineExports, () => []),
    restart() {
      glue.__wbg_reset_state();
      for (const rebuild of restartListeners) rebuild();
    },
    onRestart(rebuild) {
      restartListeners.add(rebuild);
      return () => restartListeners.delete(rebuild);
    },
    isDead: (error) => error instanceof WebAssembly.RuntimeError,
  };
  warmUp(host);
  return host;
}
