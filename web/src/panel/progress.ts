// A progress bar for computing a long run, with a button to stop.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { Send } from '../model/intent';
import { page } from '../text/page';

export function progress(percent: number | null, send: Send): TemplateResult | typeof nothing {
  if (percent === null) return nothing;
  return html`<div class="opening">
    <span role="status">${page.opening}</span>
    <progress max="100" value=${percent} aria-label=${page.opening}></progress>
    <button type="button" class="quiet-button" @click=${() => send({ want: 'stop-opening' })}>${page.stopOpening}</button>
  </div>`;
}
