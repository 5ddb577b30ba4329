// Loads the panels that the first picture does not need: when one is first drawn, or when the page is idle. Until then a
// notice stands in for each one that is needed.

import { html, nothing } from 'lit/html.js';
import { inTime } from '../engine/download';
import { panelMissing, partLoading } from '../text/trouble';

type Loaded = typeof import('./panels');
type Panels = Omit<Loaded, 'style'>;

/** Delay (ms) before a failed load is retried, as panels are drawn many times a second. */
const TRY_AGAIN = 3_000;

let panels: Loaded | null = null;
let coming: Promise<void> | null = null;
/** The last try failed. */
let isMissing = false;
const redraws = new Set<() => void>();

function drawAgain(): void {
  for (const redraw of redraws) redraw();
}

/** Never rejects. */
export function fetchPanels(): Promise<void> {
  coming ??= inTime('the panels', import('./panels')).then(
    (loaded) => {
      panels = loaded;
      drawAgain();
    },
    () => {
      isMissing = true;
      drawAgain();
      setTimeout(() => {
        coming = null;
        drawAgain();
      }, TRY_AGAIN);
    },
  );
  return coming;
}

/** Calls back when the panels have loaded. Returns a function that unsubscribes. */
export function onArrival(redraw: () => void): () => void {
  redraws.add(redraw);
  return () => redraws.delete(redraw);
}

/** The panels' style sheet, once they have loaded. */
export function panelsStyle(): string | null {
  return panels?.style ?? null;
}

/** One of the panels, to be drawn as a function; its script is fetched when it is needed. */
export function onDemand<Name extends keyof Panels>(name: Name) {
  return (isNeeded: boolean, ...args: Parameters<Panels[Name]>): unknown => {
    if (panels !== null) return (panels[name] as (...args: unknown[]) => unknown)(...args);
    if (!isNeeded) return nothing;
    void fetchPanels();
    return html`<p class="loading for-panel" role="status">${isMissing ? panelMissing : partLoading('panel')}</p>`;
  };
}
