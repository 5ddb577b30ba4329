// An embedded story that cannot be played. The reader keeps the element's own content; the error is for the writer.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import { isLocal } from '../engine/beside';
import { embeddedWords } from '../text/embedded';
import { type Trouble, troubleText, wayWords } from '../text/trouble';

/** The error is unfolded in a preview on the writer's computer, and folded on the published site. */
export function fallback(trouble: Trouble, retry: (() => void) | null): TemplateResult {
  const { title, text } = troubleText(trouble);
  return html`<slot></slot>
    <details class="for-writer" ?open=${isLocal(location.href)}>
      <summary>${embeddedWords.cannotPlay}</summary>
      <p role="alert">${title} ${text}</p>
    </details>
    ${retry === null ? nothing : html`<button type="button" class="quiet-button" @click=${retry}>${wayWords['try-again']}</button>`}`;
}
