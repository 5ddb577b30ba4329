// A checkbox of the share dialog.

import { html, type TemplateResult } from 'lit/html.js';

export function checkbox(name: string, isChecked: boolean, toggle: () => void): TemplateResult {
  return html`<label class="share-check"><input type="checkbox" .checked=${isChecked} @change=${toggle} /> ${name}</label>`;
}
