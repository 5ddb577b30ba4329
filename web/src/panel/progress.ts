// A progress bar for computing a long run, with a button to stop.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { Send } from '../model/intent';
import { pageWords } from '../text/page';

export function progressBar(percent: number | null, send: Send): TemplateResult | typeof nothing {
  if (percent === null) return nothing;
  return html`<div class="opening">
    <span role="status">${pageWords.computingRun}</span>
    <progress max="100" value=${percent} aria-label=${pageWords.computingRun}></progress>
    <button type="button" class="quiet-button" @click=${() => send({ kind: 'stop-opening' })}>${pageWords.stopComputing}</button>
  </div>`;
}
