// Marks up running text: it underlines glossary terms, which open their definitions, and renders inline code.

import { guard } from 'lit/directives/guard.js';
import { html, type TemplateResult } from 'lit/html.js';
import type { ScreenRect } from '../model/store/intent';
import { placeNear } from '../render/place_near';
import { definitionOf, headingOf, markTerms, type Term } from '../text/glossary';
import type { Words } from '../text/words';
import { controlRect } from './controls';

/** Renders text between backticks as code. */
export function withCode(text: string): (string | TemplateResult)[] {
  return text.split('`').map((part, i) => (i % 2 === 0 ? part : html`<code>${part}</code>`));
}

/** Underlines each term once. Texts that share one `markedTerms` set underline a term only once among them. */
export function withTerms(words: Words, text: string, markedTerms: Set<Term>): (string | TemplateResult)[] {
  const parts = markTerms(words, text, markedTerms).map(({ text, term }) =>
    term ? glossaryButton(words, text, term) : text,
  );
  // Lit reuses nodes by index. Always starting with plain text keeps the terms at odd indexes from one sentence to the
  // next.
  const startsWithTerm = typeof parts[0] === 'object';
  return startsWithTerm ? ['', ...parts] : parts;
}

/** A caption's text, or its lines. Nearly every caption has these three words, so it doesn't underline them. */
export const captionWithTerms = (words: Words, ...lines: string[]): unknown =>
  guard(lines, () => {
    const marked = new Set<Term>(['broker', 'leader', 'follower']);
    return lines.flatMap((line, index) => [index > 0 ? html` <br />` : '', withTerms(words, line, marked)]);
  });

export function glossaryButton(words: Words, label: string, term: Term): TemplateResult {
  const showDefinition = (event: Event) => {
    if (event instanceof KeyboardEvent && event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    showNote(event.target as Node, headingOf(words, term), definitionOf(words, term), controlRect(event));
  };
  // A span, because a button cannot wrap across lines and would allow a line break before a following comma.
  return html`<span class="term" role="button" tabindex="0" title=${definitionOf(words, term)} @click=${showDefinition}
    @keydown=${showDefinition}>${label}</span>`;
}

/** Fills the popover of the element that `source` is in, and opens it at `anchor`. `width` is in px. */
export function showNote(source: Node, heading: string, text: string, anchor: ScreenRect, width?: number): void {
  const popover = (source.getRootNode() as ShadowRoot).getElementById('definition') as HTMLElement;
  (popover.querySelector('strong') as HTMLElement).textContent = heading;
  (popover.querySelector('p') as HTMLElement).textContent = text;
  popover.style.minWidth = width ? `${width}px` : '';
  popover.showPopover();
  placeNear(popover, anchor);
}

/** The one popover that all terms share with a caption that is cut short. The page draws it once. */
export const definitionPopover = html`<div id="definition" class="definition" popover
  role="note"><strong></strong><p></p></div>`;
