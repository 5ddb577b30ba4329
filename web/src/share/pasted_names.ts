// What the share dialog shows first when the run has names from somebody's own cluster.

import { html, type TemplateResult } from 'lit/html.js';
import type { Store } from '../model/store';
import { pastedNamesWords as words } from '../text/share';

interface Outcomes {
  kept(): void;
  /** The run on the stage has the new names now. The old one stays as a branch. */
  replaced(): void;
  failed(message: string): void;
}

export function pastedNamesPanel(store: Store, status: string, outcomes: Outcomes): TemplateResult {
  const replace = async () => {
    const [text, byHand = ''] = store.read((run) => store.engine.withReplacedNames(run.story, run.byHand())) ?? [];
    if (text === undefined) return;
    const error = await store.rerun({ text, byHand }, { name: null, title: words.title, summary: '' }, 'here');
    if (error === null) outcomes.replaced();
    else outcomes.failed(error.message);
  };
  return html`<div class="share-scroll"><p>${words.warning}</p><p class="share-about">${words.offer}</p></div>
    <div class="share-ways">
      <button type="button" class="primary" @click=${replace}>${words.replace}</button>
      <button type="button" class="quiet-button" @click=${outcomes.kept}>${words.keep}</button>
      <span class="share-said" role="status">${status}</span>
    </div>`;
}
