// Small controls that the views of the page "Your cluster" share.

import { keyed } from 'lit/directives/keyed.js';
import { html, nothing, type TemplateResult } from 'lit/html.js';
import { clusterWords as words } from '../text/cluster';

interface ButtonOptions {
  variant?: 'primary' | 'link';
  pressed?: boolean;
  /** For screen readers, where the text alone is ambiguous. */
  label?: string;
}

export function button(
  text: string,
  onClick: () => void,
  { variant, pressed, label }: ButtonOptions = {},
): TemplateResult {
  return html`<button type="button" class=${variant ?? nothing} aria-pressed=${pressed ?? nothing} aria-label=${label ?? nothing}
    @click=${onClick}>${text}</button>`;
}

export function errorNote(error: string | null): TemplateResult | typeof nothing {
  return error === null ? nothing : html`<p class="error" role="alert">${error}</p>`;
}

/** A longer command is truncated on screen, but copied in full. */
const SHOWN_CHARACTERS = 4_000;

/** A shell command with a Copy button. If the clipboard is not available, the button selects the text instead. */
export function command(text: string): unknown {
  const copy = async ({ currentTarget }: Event) => {
    const pressed = currentTarget as HTMLElement;
    try {
      await navigator.clipboard.writeText(text);
      pressed.textContent = words.copied;
    } catch {
      const code = pressed.previousElementSibling as Element;
      code.textContent = text;
      getSelection()?.selectAllChildren(code);
      pressed.textContent = words.selected;
    }
  };
  const shown = text.length > SHOWN_CHARACTERS ? `${text.slice(0, SHOWN_CHARACTERS)} …` : text;
  // Keyed, so that another command gets a new button that no longer says that it has copied.
  return keyed(
    text,
    html`<div class="command"><code tabindex="0" .textContent=${shown}></code><button type="button" class="link" .textContent=${words.copy} @click=${copy}></button></div>`,
  );
}
