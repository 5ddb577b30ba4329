// Shown when an embedded story cannot be played. Readers see the element's fallback content; the error is meant for the page's
// author.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import { isLocal } from '../engine/package_url';
import { embeddedWords } from '../text/embedded';
import { type Trouble, troubleText, wayWords } from '../text/trouble';

/** The error is expanded in a local preview, and collapsed on the published site. */
export function fallback(trouble: Trouble, retry: (() => void) | null): TemplateResult {
  const { title, text } = troubleText(trouble);
  return html`<slot></slot>
    <details class="for-writer" ?open=${isLocal(location.href)}>
      <summary>${embeddedWords.cannotPlay}</summary>
      <p role="alert">${title} ${text}</p>
    </details>
    ${retry === null ? nothing : html`<button type="button" class="quiet-button" @click=${retry}>${wayWords['try-again']}</button>`}`;
}
