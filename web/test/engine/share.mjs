// Loads the store and the link modules from source into Node.

import { posix } from 'node:path';
import { fileURLToPath } from 'node:url';
import { createServer } from 'vite';

/**
 * The exports of the modules; `close` ends what loads them.
 * @returns {Promise<
 *   typeof import('../../src/link/open') & typeof import('../../src/link/make') &
 *   typeof import('../../src/model/store/store') &
 *   typeof import('../../src/link/link') & typeof import('../../src/link/packed') &
 *   typeof import('../../features/course/progress') & typeof import('../../src/model/saved/saved_work') &
 *   typeof import('../../features/your_cluster/inputs') & typeof import('../../features/course/challenge') &
 *   typeof import('../../features/figures/track') & typeof import('../../src/model/run/run') &
 *   typeof import('../../src/model/run/act_marks') & typeof import('../../features/shared/marked_text') &
 *   typeof import('../../src/engine/reel') & typeof import('./walk_recording') &
 *   typeof import('../../src/model/run/written_acts') & typeof import('../../features/shared/figure_positions') &
 *   typeof import('../../features/share/figure/draft') & typeof import('../../features/share/figure/edits') &
 *   typeof import('../../features/workers/figure_requests') & typeof import('../../features/share/embed') &
 *   typeof import('../../cli/examples') & typeof import('../../cli/figure_limits') &
 *   { words: import('../../src/text/words').Words, close: () => Promise<void> }
 * >}
 */
export async function loadShare() {
  const root = fileURLToPath(new URL('../../..', import.meta.url));
  const server = await createServer({
    ...{ configFile: false, root, logLevel: 'error', appType: 'custom' },
    server: { middlewareMode: true, hmr: false, watch: null, ws: false },
    optimizeDeps: { noDiscovery: true, include: [] },
  });
  const load = (file) => server.ssrLoadModule(posix.join('/web/src', file));
  const modules = await Promise.all(
    [
      'link/link.ts',
      'link/open.ts',
      'link/packed.ts',
      'link/make.ts',
      'model/store/store.ts',
      '../features/course/progress.ts',
      'model/saved/saved_work.ts',
      '../features/your_cluster/inputs.ts',
      '../features/course/challenge.ts',
      '../features/figures/track.ts',
      '../features/shared/figure_positions.ts',
      'model/run/run.ts',
      'engine/reel.ts',
      '../test/engine/walk_recording.ts',
      'model/run/act_marks.ts',
      '../features/shared/marked_text.ts',
      'model/run/written_acts.ts',
      '../features/share/figure/draft.ts',
      '../features/share/figure/edits.ts',
      '../features/workers/figure_requests.ts',
      '../features/share/embed.ts',
      '../cli/examples.ts',
      '../cli/figure_limits.ts',
    ].map(load),
  );
  // As in the page, where they are fetched along with the engine.
  const { englishWords: words } = await load('text/words.ts');
  const { loadSessionParts } = await load('model/store/store.ts');
  await Promise.all([words.loadMessages(), loadSessionParts()]);
  return Object.assign({ words, close: () => server.close() }, ...modules);
}

/** Wraps an engine without restarts, so that a test sees any panic. */
export function hostWithoutRestart(engine) {
  return { engine, restart() {}, onRestart: () => () => {}, isPanic: () => false };
}
