// An error or notice with a button for recovery. It appears above the picture, or in its place if there is no picture.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import { pageWords } from '../text/page';
import { faultWords, type Problem, problemText, recoveryLabels } from '../text/problem';
import { copyText } from './controls';
import { icon } from './icon';

export function problemBanner(
  problem: Problem,
  onRecover: () => void,
  onDismiss: (() => void) | null,
  faultLink: string | null = null,
): TemplateResult {
  const { title, text, recovery: way, isNotice: calm = false } = problemText(problem);
  return html`<section class="trouble ${calm ? 'calm' : ''}" role=${calm ? 'status' : 'alert'}>
    <div>
      <h2>${title}</h2>
      <p>${text}</p>
      ${faultLink === null ? nothing : faultLinkField(faultLink)}
    </div>
    ${way === null ? nothing : html`<button type="button" class="primary" @click=${onRecover}>${recoveryLabels[way]}</button>`}
    ${
      onDismiss === null
        ? nothing
        : html`<button type="button" class="plain" aria-label=${pageWords.close} @click=${onDismiss}>${icon('close')}</button>`
    }
  </section>`;
}

/** A link that reproduces an engine panic, with a copy button. If the clipboard is not allowed, the link is selected instead. */
function faultLinkField(link: string): TemplateResult {
  const copy = async (event: Event) => {
    const place = (event.currentTarget as HTMLElement).parentElement as HTMLElement;
    place.querySelector('input')?.select();
    (place.lastElementChild as HTMLElement).textContent = (await copyText(link))
      ? faultWords.copied
      : faultWords.notCopied;
  };
  return html`<div class="fault-link">
    <label><span>${faultWords.reproduces}</span>
      <input readonly .value=${link} @focus=${(event: Event) => (event.target as HTMLInputElement).select()} /></label>
    <button type="button" class="quiet-button" @click=${copy}>${faultWords.copy}</button>
    <span class="quiet" role="status"></span>
  </div>`;
}
