// The switch between the two pages under *Check*, and on the site the runbooks. Each page also adopts check_tabs.css.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { Intent, Send } from '../../src/model/store/intent';
import { pageLabels } from '../../src/text/labels/page';
import { yourClusterLabels } from '../../src/text/labels/your_cluster';
import { isOnSite, sitePage } from '../../src/text/site_pages';
import type { Words } from '../../src/text/words';

type Tab = 'yourSettings' | 'yourCluster';

export function checkTabs(words: Words, current: Tab, host: Element, send: Send): TemplateResult {
  const labels = pageLabels(words);
  const tab = (name: Tab, intent: Intent) =>
    name === current
      ? html`<span aria-current="page">${labels[name]}</span>`
      : html`<button type="button" @click=${() => send(intent)}>${labels[name]}</button>`;
  return html`<div class="check-tabs" role="group" aria-label=${yourClusterLabels(words).whatToCheck}>
    ${tab('yourSettings', { kind: 'page', name: 'check', request: {} })}
    ${tab('yourCluster', { kind: 'page', name: 'yourCluster', request: true })}
    ${isOnSite(host) ? html`<a href=${sitePage(words, 'runbooks/')}>${labels.runbooks}</a>` : nothing}
  </div>`;
}
