// The controls and DOM helpers of menus, dialogs and forms. Only scripts that load on demand import this file.

import { html, type TemplateResult } from 'lit/html.js';
import type { ScreenRect } from '../model/store/intent';
import { placeNear } from '../render/place_near';
import { pageLabels } from '../text/labels/page';
import type { Words } from '../text/words';
import { iconButton, inputValue } from './controls';

export type Options<Value extends string> = readonly (readonly [value: Value, label: string])[];

export const asOptions = <Value extends string>(values: readonly Value[]): Options<Value> =>
  values.map((value) => [value, value]);

export const optionsFromLabels = <Value extends string>(labels: Readonly<Record<Value, string>>) =>
  Object.entries(labels) as [Value, string][];

/** An event listener that runs `action` in place of the browser's default action. */
export const preventingDefault = (action: () => void) => (event: Event) => {
  event.preventDefault();
  action();
};

export const closeButton = (words: Words, onClick: (event: Event) => void, label: string = pageLabels(words).close) =>
  iconButton('close', label, onClick);

/** A row of buttons, of which those in `chosen` are pressed. */
export function choiceButtons<Value extends string>(
  label: string,
  options: Options<Value>,
  chosen: readonly string[],
  choose: (value: Value) => void,
): TemplateResult {
  const option = ([value, name]: Options<Value>[number]) =>
    html`<button type="button" aria-pressed=${chosen.includes(value)} @click=${() => choose(value)}>${name}</button>`;
  return html`<div class="choices" role="group" aria-label=${label}>${options.map(option)}</div>`;
}

/** Choice buttons under a visible label. */
export const choiceField: typeof choiceButtons = (label, ...otherArguments) =>
  html`<div class="field"><span aria-hidden="true">${label}</span>${choiceButtons(label, ...otherArguments)}</div>`;

/** A drop-down list that takes the same arguments as `choiceButtons`, but has only one chosen value. */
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

/** Moves the focus by `stepByKey[event.key]` among the items that match `selector`. Returns the newly focused item. */
export function moveFocus(event: KeyboardEvent, selector: string, stepByKey: Record<string, number>) {
  const items = [...(event.currentTarget as Element).querySelectorAll<HTMLElement>(selector)];
  const index = items.indexOf(event.target as HTMLElement);
  const step = stepByKey[event.key];
  if (index < 0 || step === undefined) return undefined;
  event.preventDefault();
  event.stopPropagation();
  items[index + step]?.focus();
  return items[index + step];
}

const TAB_STEPS = { ArrowLeft: -1, ArrowUp: -1, ArrowRight: 1, ArrowDown: 1 };

/** Tabs that the arrow keys move between. */
export function tabList<T extends string>(label: string, tabs: Options<T>, chosen: T, choose: (tab: T) => void) {
  const onKey = (event: KeyboardEvent) => moveFocus(event, '[role=tab]', TAB_STEPS)?.click();
  const tabButton = ([tab, name]: Options<T>[number]) =>
    html`<button type="button" role="tab" aria-selected=${tab === chosen} tabindex=${tab === chosen ? 0 : -1}
      data-name=${name} @click=${() => choose(tab)}>${name}</button>`;
  return html`<div class="tabs" role="tablist" aria-label=${label} @keydown=${onKey}>${tabs.map(tabButton)}</div>`;
}

/** Opens a popover beside `anchor`, and moves the focus into it until it closes. */
export function openPopoverAt(popover: HTMLElement, anchor: ScreenRect): void {
  if (popover.matches(':popover-open')) return;
  popover.showPopover();
  placeNear(popover, anchor);
  const root = popover.getRootNode() as ShadowRoot;
  const opener = root.activeElement as HTMLElement | null;
  popover.querySelector('button')?.focus({ preventScroll: true });
  // Browsers do not give the focus back by themselves within a shadow root.
  const restoreFocus = () => {
    if (popover.contains(root.activeElement)) opener?.focus({ preventScroll: true });
  };
  popover.addEventListener('beforetoggle', restoreFocus, { once: true });
}

/** Returns a function that tells whether its arguments differ from those of its last call. */
export function changeDetector(): (...inputs: unknown[]) => boolean {
  let last: unknown[] | undefined;
  return (...inputs) => {
    const isSame = last?.every((input, index) => input === inputs[index]);
    last = inputs;
    return !isSame;
  };
}

export function setModal(dialog: HTMLDialogElement, isOpen: boolean): void {
  if (!isOpen) dialog.close();
  else if (!dialog.open) dialog.showModal();
}

/** How far apart the two clicks of a double click can be. */
const DOUBLE_CLICK = { ms: 500, px: 4 };

/**
 * A dialog's listener for `click`. If the click closes the dialog, a second one in the same spot must not press what
 * the dialog has covered. That goes by time and place, because `pointerdown` doesn't count clicks.
 */
export function ignoreSecondClick({ currentTarget, x, y, detail }: MouseEvent): void {
  // A click from the keyboard has no count.
  if (!detail) return;
  const dialog = currentTarget as HTMLDialogElement;
  const ignore = (event: Event) => {
    const second = event as MouseEvent;
    if (dialog.open || Math.hypot(second.x - x, second.y - y) > DOUBLE_CLICK.px) return;
    event.preventDefault();
    event.stopPropagation();
  };
  const options = { capture: true, signal: AbortSignal.timeout(DOUBLE_CLICK.ms) };
  for (const type of ['pointerdown', 'mousedown', 'click'])
    dialog.getRootNode().addEventListener(type, ignore, options);
}

/**
 * A listener for both `cancel` and `close` of a dialog. `close` comes late, when a quick user may have asked for the
 * dialog again, so the state has to follow at `cancel`. A browser may skip that event, however. `action` can therefore
 * be called twice.
 */
export const onDismissal =
  (action: () => void) =>
  ({ type, target, currentTarget }: Event) => {
    const dialog = currentTarget as HTMLDialogElement;
    // The `cancel` of a file field bubbles.
    if (type === 'cancel' && target === dialog) dialog.close();
    if (!dialog.open) action();
  };
