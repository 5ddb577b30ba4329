// Shown when an embedded story cannot be played. Readers see the element's fallback content; the error is meant for the page's
// author.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import { isLocalAddress } from '../engine/package_url';
import { embeddedWords } from '../text/embedded';
import { type Problem, problemText, recoveryLabels } from '../text/problem';

/** The error is expanded in a local preview, and collapsed on the published site. */
export function embedFallback(trouble: Problem, retry: (() => void) | null): TemplateResult {
  const { title, text } = problemText(trouble);
  return html`<slot></slot>
    <details class="for-writer" ?open=${isLocalAddress(location.href)}>
      <summary>${embeddedWords.cannotPlay}</summary>
      <p role="alert">${title} ${text}</p>
    </details>
    ${retry === null ? nothing : html`<button type="button" class="quiet-button" @click=${retry}>${recoveryLabels['try-again']}</button>`}`;
}
