// The buttons and DOM helpers that the first picture needs. Those of menus, dialogs and forms are in `widgets.ts`.

import { html, type nothing, type TemplateResult } from 'lit/html.js';
import type { ScreenRect, Send } from '../model/store/intent';
import type { ShownRun, State } from '../model/store/state';
import { type Icon, icon } from './icon';

export type OptionalTemplate = TemplateResult | typeof nothing;
/** The page's state while a run is on screen. */
export type StateWithRun = State & { shownRun: ShownRun };

export const inputValue = (event: Event): string => (event.target as HTMLInputElement).value;

/** The screen rectangle of the control that is handling the event. */
export const controlRect = (event: Event): ScreenRect => (event.currentTarget as Element).getBoundingClientRect();

/** Closes the Inspect dock. The focus would go with it, so it moves to the button that opens the dock. */
export function closeDock({ target }: Event, send: Send): void {
  ((target as Node).getRootNode() as ShadowRoot).querySelector<HTMLElement>('.details-button')?.focus();
  send({ kind: 'details', open: false });
}

export function button(label: unknown, onClick: (event: Event) => void, className = 'quiet-button'): TemplateResult {
  return html`<button type="button" class=${className} @click=${onClick}>${label}</button>`;
}

export function iconButton(name: Icon, label: string, onClick: (event: Event) => void, css = 'plain icon-button') {
  return html`<button type="button" class=${css} aria-label=${label} title=${label}
    @click=${onClick}>${icon(name)}</button>`;
}

/** Resolves to false if the browser does not allow copying. */
export async function copyText(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    return false;
  }
}
