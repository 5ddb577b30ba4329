// The bar shown while several processes are selected, with a button for their common menu.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { Send } from '../model/intent';
import type { State } from '../model/state';
import { nodeOf } from '../model/target';
import { menuWords } from '../text/menu';
import { button, placeOf } from './controls';

export function selection(
  { shown, selected, alsoSelected, isAddingToSelection }: State,
  send: Send,
): TemplateResult | typeof nothing {
  if (shown === null || selected === null || (alsoSelected.length === 0 && !isAddingToSelection)) return nothing;
  const nodes = [selected, ...alsoSelected].flatMap((entity) => nodeOf(shown.board, entity) ?? []);
  const act = (event: Event) => send({ want: 'menu', target: { kind: 'several', nodes }, at: placeOf(event) });
  return html`<div class="selection" part="selection" role="group" aria-label=${menuWords.several(nodes)}>
    <p role="status"><strong>${menuWords.several(nodes)}</strong> ${isAddingToSelection ? menuWords.chooseMore : nothing}</p>
    ${
      alsoSelected.length === 0
        ? nothing
        : html`<button type="button" class="primary" aria-haspopup="dialog" @click=${act}>${menuWords.actOnAll}</button>`
    }
    ${button(menuWords.clearSelection, () => send({ want: 'select', entity: null }))}
  </div>`;
}
