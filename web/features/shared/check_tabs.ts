// The switch between the two pages under *Check*. Each of them also adopts check_tabs.css.

import { html, type TemplateResult } from 'lit/html.js';
import type { Intent, Send } from '../../src/model/store/intent';
import { pageLabels } from '../../src/text/labels/page';
import type { Words } from '../../src/text/words';

export function checkTabs(words: Words, current: 'yourSettings' | 'yourCluster', send: Send): TemplateResult {
  const labels = pageLabels(words);
  const tab = (name: typeof current, intent: Intent) =>
    name === current
      ? html`<span aria-current="page">${labels[name]}</span>`
      : html`<button type="button" @click=${() => send(intent)}>${labels[name]}</button>`;
  return html`<div class="check-tabs" role="group" aria-label=${labels.whatToCheck}>
    ${tab('yourSettings', { kind: 'page', name: 'check', request: {} })}
    ${tab('yourCluster', { kind: 'page', name: 'yourCluster', request: true })}
  </div>`;
}
