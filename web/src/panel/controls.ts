// The buttons and DOM helpers that the first picture needs. Those of menus, dialogs and forms are in `widgets.ts`.

import { ref } from 'lit/directives/ref.js';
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

const lastInputs = new WeakMap<Element, unknown[]>();

/** A Lit directive that calls `action` with its element after each render in which `inputs` have changed. */
export function whenChanged<T extends Element = HTMLElement>(inputs: unknown[], action: (element: T) => void) {
  return ref((element) => {
    if (!element || lastInputs.get(element)?.every((input, i) => input === inputs[i])) return;
    lastInputs.set(element, inputs);
    // Wait a microtask, because Lit has neither finished the element yet nor put it into the page.
    queueMicrotask(() => element.isConnected && action(element as T));
  });
}
