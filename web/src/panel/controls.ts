// Small controls shared by all panels.

import { ref } from 'lit/directives/ref.js';
import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { ScreenRect } from '../model/intent';
import { icon } from './icon';

export type Options<Value extends string> = readonly (readonly [value: Value, label: string])[];

export const asOptions = <Value extends string>(values: readonly Value[]): Options<Value> =>
  values.map((value) => [value, value]);

export const inputValue = (event: Event): string => (event.target as HTMLInputElement | HTMLSelectElement).value;

/** Where the control that handles the event is on screen. */
export const controlRect = (event: Event): ScreenRect => (event.currentTarget as Element).getBoundingClientRect();

/** The Tools button of the playground that contains `node`. Panels opened from it give the focus back to it. */
export function toolsButtonOf(node: EventTarget | null): HTMLElement | null {
  return ((node as Node).getRootNode() as ShadowRoot).querySelector('.tools-button');
}

export function button(label: unknown, click: (event: Event) => void, title?: string): TemplateResult {
  return html`<button type="button" class="quiet-button" title=${title ?? nothing} @click=${click}>${label}</button>`;
}

export function closeButton(label: string, close: (event: Event) => void): TemplateResult {
  return html`<button type="button" class="plain icon-button" aria-label=${label} title=${label} @click=${close}>${icon('close')}</button>`;
}

/** A row of buttons, of which those in `chosen` are pressed. */
export function choiceButtons<Value extends string>(
  label: string,
  options: Options<Value>,
  chosen: readonly string[],
  choose: (value: Value) => void,
): TemplateResult {
  return html`<div class="choices" role="group" aria-label=${label}>${options.map(
    ([value, name]) =>
      html`<button type="button" aria-pressed=${chosen.includes(value)} @click=${() => choose(value)}>${name}</button>`,
  )}</div>`;
}

export function dropDown<Value extends string>(
  label: string,
  options: Options<Value>,
  chosen: string,
  choose: (value: Value) => void,
): TemplateResult {
  return html`<select class="input" aria-label=${label} @change=${(event: Event) => choose(inputValue(event) as Value)}>
    ${options.map(([value, name]) => html`<option value=${value} .selected=${value === chosen}>${name}</option>`)}
  </select>`;
}

/** Content that is hidden until its summary is clicked. */
export function collapsible(summary: string, content: unknown): TemplateResult {
  return html`<details class="folded"><summary>${summary}</summary><div>${content}</div></details>`;
}

/** Moves the focus among the handler's descendants that match `selector`, by `steps[event.key]` items. Returns the newly focused element. */
export function moveFocus(event: KeyboardEvent, selector: string, steps: Record<string, number>) {
  const items = [...(event.currentTarget as Element).querySelectorAll<HTMLElement>(selector)];
  const [index, step] = [items.indexOf(event.target as HTMLElement), steps[event.key]];
  if (index < 0 || step === undefined) return undefined;
  event.preventDefault();
  event.stopPropagation();
  items[index + step]?.focus();
  return items[index + step];
}

/** Tabs that the arrow keys move between. */
export function tabList<Tab extends string>(
  label: string,
  tabs: Options<Tab>,
  chosen: Tab,
  turn: (tab: Tab) => void,
): TemplateResult {
  const key = (event: KeyboardEvent) => moveFocus(event, '[role=tab]', { ArrowLeft: -1, ArrowRight: 1 })?.click();
  const button = ([tab, name]: (typeof tabs)[number]) =>
    html`<button type="button" role="tab" aria-selected=${tab === chosen} tabindex=${tab === chosen ? 0 : -1} data-name=${name} @click=${() => turn(tab)}>${name}</button>`;
  return html`<div class="tabs" role="tablist" aria-label=${label} @keydown=${key}>${tabs.map(button)}</div>`;
}

/** Puts an open popover or dialog below its anchor, or else above it, or else beside it. */
export function placeNear(element: HTMLElement, anchor: ScreenRect): void {
  const { width, height } = element.getBoundingClientRect();
  const fitting = [anchor.bottom + 4, anchor.top - 4 - height].find(
    (top) => top >= 8 && top + height <= innerHeight - 8,
  );
  const left = fitting === undefined ? anchor.right + 8 : anchor.left;
  element.style.setProperty('--left', `${Math.max(8, Math.min(left, innerWidth - width - 8))}px`);
  element.style.setProperty('--top', `${fitting ?? Math.max(8, innerHeight - height - 8)}px`);
}

const lastInputs = new WeakMap<Element, unknown[]>();

/** Calls `action` after a render in which `inputs` have changed. It runs in a microtask, when the element is complete and in the page. */
export function whenChanged<Target extends Element = HTMLElement>(
  inputs: unknown[],
  action: (element: Target) => void,
) {
  return ref((element) => {
    if (!element || lastInputs.get(element)?.every((one, i) => one === inputs[i])) return;
    lastInputs.set(element, inputs);
    queueMicrotask(() => element.isConnected && action(element as Target));
  });
}

export function setModal(dialog: HTMLDialogElement, isOpen: boolean): void {
  if (!isOpen) dialog.close();
  else if (!dialog.open) dialog.showModal();
}

/** Resolves to false if the browser does not allow copying. */
export async function copyText(text: string): Promise<boolean> {
  return (
    (await navigator.clipboard
      ?.writeText(text)
      .then(() => true)
      .catch(() => false)) ?? false
  );
}
