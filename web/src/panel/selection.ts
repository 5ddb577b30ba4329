// The bar shown while several processes are selected, with a button for their common menu.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { Send } from '../model/intent';
import type { State } from '../model/state';
import { nodeOf } from '../model/target';
import { menuWords } from '../text/menu';
import { button, controlRect } from './controls';

export function selection(
  { shown, selected, alsoSelected, isAddingToSelection }: State,
  send: Send,
): TemplateResult | typeof nothing {
  if (shown === null || selected === null || (alsoSelected.length === 0 && !isAddingToSelection)) return nothing;
  const nodes = [selected, ...alsoSelected].flatMap((entity) => nodeOf(shown.board, entity) ?? []);
  const act = (event: Event) => send({ kind: 'menu', target: { kind: 'several', nodes }, at: controlRect(event) });
  return html`<div class="selection" part="selection" role="group" aria-label=${menuWords.processList(nodes)}>
    <p role="status"><strong>${menuWords.processList(nodes)}</strong> ${isAddingToSelection ? menuWords.chooseMore : nothing}</p>
    ${
      alsoSelected.length === 0
        ? nothing
        : html`<button type="button" class="primary" aria-haspopup="dialog" @click=${act}>${menuWords.actOnAll}</button>`
    }
    ${button(menuWords.clearSelection, () => send({ kind: 'select', entity: null }))}
  </div>`;
}
