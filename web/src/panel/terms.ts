// Underlines the glossary's terms in a text, and opens their definitions.

import { html, type TemplateResult } from 'lit/html.js';
import { type Entry, markTerms, termOf } from '../text/glossary';
import { placeNear, controlRect } from './controls';

export function withTerms(text: string, markedTerms?: Set<Entry>): (string | TemplateResult)[] {
  const parts = markTerms(text, markedTerms).map(({ text, entry }) => (entry === undefined ? text : term(text, entry)));
  // Keep terms at odd indexes, so that Lit can reuse their nodes for the next sentence.
  return typeof parts[0] === 'object' ? ['', ...parts] : parts;
}

export function term(text: string, entry: Entry): TemplateResult {
  const onActivate = (event: Event) => {
    if (event instanceof KeyboardEvent && event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    showDefinition(event, entry);
  };
  // A span, because a button cannot wrap across lines and would allow a line break before a following comma.
  return html`<span class="term" role="button" tabindex="0" title=${entry.definition} @click=${onActivate} @keydown=${onActivate}>${text}</span>`;
}

/** The shared popover for definitions. */
export function definitionPopover(): TemplateResult {
  return html`<div id="definition" class="definition" popover role="note"><strong></strong><p></p></div>`;
}

function showDefinition(event: Event, entry: Entry): void {
  const root = (event.currentTarget as HTMLElement).getRootNode() as ShadowRoot;
  const popover = root.getElementById('definition');
  if (popover === null) return;
  (popover.querySelector('strong') as HTMLElement).textContent = termOf(entry);
  (popover.querySelector('p') as HTMLElement).textContent = entry.definition;
  popover.showPopover();
  placeNear(popover, controlRect(event));
}
