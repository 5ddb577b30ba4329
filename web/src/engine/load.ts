// Loads the WebAssembly module and its glue once per page, for all elements, and restarts it after a panic.

import { loadDeferred } from './deferred';
import type { Engine, EngineHost } from './engine';
import { engineModule } from './module';
import { warmUp } from './warm_up';

export type EngineLoad =
  | { room: EngineHost }
  | { failed: { kind: 'no-webassembly' } | { kind: 'engine-did-not-load'; detail: string } };

let loading: Promise<EngineLoad> | undefined;
const listeners = new Set<() => void>();

/** Never rejects; after a failure the next call tries again. */
export async function loadEngine(): Promise<EngineLoad> {
  if (typeof WebAssembly !== 'object') return { failed: { kind: 'no-webassembly' } };
  loading ??= start().then(
    (room) => ({ room }),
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
  // Fetch the module while the glue is loading.
  const answer = engineModule();
  answer.catch(() => {});
  const glue = await import('../../engine/engine.js');
  await glue.default({ module_or_path: answer });
  const host: EngineHost = {
    engine: glue as unknown as Engine,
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
  // Whoever needs a part asks again, and hears of a failure then.
  loadDeferred().then(
    () => warmUp(host),
    () => {},
  );
  return host;
}
