// Loads the panels that the page does not need at start-up. They are one script, `panels.ts`, which is fetched when one
// of them is first opened or the page is idle.

import { html, nothing } from 'lit/html.js';
import { withTimeout } from '../engine/download';
import { problemWords } from '../text/labels/problem';
import { hasOtherLabels, type Language, language, withLabels } from '../text/language';
import { partLoading } from '../text/problem';

/** Panels are drawn many times a second, so a failed download waits this long before a draw may start it again. */
const RETRY_MS = 3_000;

/** The script's exports; null until it has loaded. */
export let lazyPanels: typeof import('./panels') | null = null;
/** Dispatches `change` when the download succeeds, fails or may be retried. The page then draws again. */
export const panelDownload = new EventTarget();
/** By language, since each needs its own labels. */
const downloads = new Map<Language | null, Promise<void>>();
let hasDownloadFailed = false;

const announceChange = () => void panelDownload.dispatchEvent(new Event('change'));

/** Starts the download unless it has started already. Never rejects: after a failure, a later call tries again. */
export function fetchPanels(): Promise<void> {
  const download = downloads.get(language) ?? downloadPanels(language);
  downloads.set(language, download);
  return download;
}

async function downloadPanels(wanted: Language | null): Promise<void> {
  const script = await withTimeout('the panels', withLabels(import('./panels'))).catch(() => null);
  lazyPanels ??= script;
  hasDownloadFailed = script === null;
  announceChange();
  if (!hasDownloadFailed) return;
  setTimeout(() => {
    downloads.delete(wanted);
    announceChange();
  }, RETRY_MS);
}

/**
 * Draws one of those panels. If it is open before the script has loaded, this starts the download and draws a notice.
 */
export function onDemand(isOpen: boolean, draw: (panels: typeof import('./panels')) => unknown): unknown {
  if (lazyPanels !== null && hasOtherLabels()) return draw(lazyPanels);
  if (!isOpen) return nothing;
  void fetchPanels();
  return html`<p class="loading for-panel"
    role="status">${hasDownloadFailed ? problemWords.panelMissing : partLoading('panel')}</p>`;
}
