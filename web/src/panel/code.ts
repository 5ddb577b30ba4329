// Renders text with inline code.

import { html, type TemplateResult } from 'lit/html.js';

/** Renders text between backticks as code. */
export function withCode(text: string): (string | TemplateResult)[] {
  return text.split('`').map((part, i) => (i % 2 === 0 ? part : html`<code>${part}</code>`));
}
