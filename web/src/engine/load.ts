// Loads the WebAssembly module and its glue once per page, for all elements, and restarts it after a panic.

import { inTime } from './download';
import type { EngineHost } from './engine';
import { engineModule } from './module';
import { type EngineExports, withStories } from './stories';
import { warmUp } from './warm_up';

export type EngineLoad =
  | { host: EngineHost }
  | { failed: { kind: 'no-webassembly' } | { kind: 'engine-did-not-load'; detail: string } };

let loading: Promise<EngineLoad> | undefined;
/** Kept when only the glue fails, so that another try does not download the module again. */
let compiling: Promise<WebAssembly.Module> | undefined;
const listeners = new Set<() => void>();

/** An engine that knows no shipped story. Never rejects; after a failure the next call tries again. */
export async function loadEngine(): Promise<EngineLoad> {
  if (typeof WebAssembly !== 'object') return { failed: { kind: 'no-webassembly' } };
  loading ??= start().then(
    (host) => ({ host }),
    (error: unknown) => {
      loading = undefined;
      return failedLoad(error);
    },
  );
  return loading;
}

export function failedLoad(error: unknown): EngineLoad {
  return { failed: { kind: 'engine-did-not-load', detail: error instanceof Error ? error.message : String(error) } };
}

async function start(): Promise<EngineHost> {
  compiling ??= engineModule().catch((error: unknown) => {
    compiling = undefined;
    throw error;
  });
  const [module, glue] = await Promise.all([
    compiling,
    inTime("the engine's script", import('../../engine/engine.js')),
  ]);
  await glue.default({ module_or_path: module });
  const host: EngineHost = {
    engine: withStories(glue as unknown as EngineExports, () => []),
    restart() {
      glue.__wbg_reset_state();
      for (const rebuild of listeners) rebuild();
    },
    onRestart(rebuild) {
      listeners.add(rebuild);
      return () => listeners.delete(rebuild);
    },
    isDead(error) {
      return error instanceof WebAssembly.RuntimeError;
    },
  };
  warmUp(host);
  return host;
}
