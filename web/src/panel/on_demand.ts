// Loads the separately bundled panels, when one is first drawn or the page is idle. Until then, a notice
// replaces each panel that is needed.

import { html, nothing } from 'lit/html.js';
import { withTimeout } from '../engine/download';
import { panelMissing, partLoading } from '../text/problem';

type Loaded = typeof import('./panels');
type Panels = Omit<Loaded, 'style'>;

/** Delay (ms) before a failed load is retried, as panels are drawn many times a second. */
const RETRY_MS = 3_000;

let panels: Loaded | null = null;
let download: Promise<void> | null = null;
/** Whether the last attempt to load them failed. */
let hasLoadFailed = false;
const redraws = new Set<() => void>();

function drawAgain(): void {
  for (const redraw of redraws) redraw();
}

/** Starts the download unless it has started already. Never rejects: after a failure, a later call tries again. */
export function fetchPanels(): Promise<void> {
  download ??= withTimeout('the panels', import('./panels')).then(
    (loaded) => {
      panels = loaded;
      drawAgain();
    },
    () => {
      hasLoadFailed = true;
      drawAgain();
      setTimeout(() => {
        download = null;
        drawAgain();
      }, RETRY_MS);
    },
  );
  return download;
}

/** Calls back when the panels have loaded. Returns a function that unsubscribes. */
export function onPanelsLoaded(redraw: () => void): () => void {
  redraws.add(redraw);
  return () => redraws.delete(redraw);
}

/** The panels' style sheet, once they have loaded. */
export function panelsStyle(): string | null {
  return panels?.style ?? null;
}

/** Wraps a panel's render function. Calling it with `isNeeded` starts the download if the panels have not loaded yet. */
export function onDemand<Name extends keyof Panels>(name: Name) {
  return (isNeeded: boolean, ...args: Parameters<Panels[Name]>): unknown => {
    if (panels !== null) return (panels[name] as (...args: unknown[]) => unknown)(...args);
    if (!isNeeded) return nothing;
    void fetchPanels();
    return html`<p class="loading for-panel" role="status">${hasLoadFailed ? panelMissing : partLoading('panel')}</p>`;
  };
}
