// Keyboard shortcuts that work anywhere in the playground, except in text fields.

import { isInWorkTab } from '../model/store/dock';
import type { Intent, Send } from '../model/store/intent';
import type { State } from '../model/store/state';
import { closeDock } from './controls';

/** The keys that a presentation remote (a clicker) sends. */
const CLICKER_KEYS: Record<string, 'next' | 'back'> = {
  PageDown: 'next',
  ArrowRight: 'next',
  ArrowDown: 'next',
  PageUp: 'back',
  ArrowLeft: 'back',
  ArrowUp: 'back',
};

/**
 * Elements that use those keys themselves: drop-downs, the dock, the overview (`.ov`), broker details,
 * popovers.
 */
const KEY_USING_ELEMENTS = 'select, .side, .ov, .st-internals, [popover]';

/**
 * Moves the story on or back, like *Next* and *Back*, if `event` is a clicker's key that the focused element does not
 * use.
 */
export function handleClickerKey(event: KeyboardEvent, { clusterPage, lossSearch, whatIf }: State, send: Send): void {
  const kind = CLICKER_KEYS[event.key];
  const hasModifier = event.altKey || event.ctrlKey || event.metaKey || event.shiftKey;
  // A page under *Check*, or the list of changes of "What if", is shown in place of the stage.
  const isStageReplaced = clusterPage !== null || lossSearch !== null || whatIf?.change === null;
  if (kind === undefined || isStageReplaced || event.defaultPrevented || hasModifier) return;
  // Inputs such as sliders use the arrows, but leave Page Up and Page Down to the remote.
  const keyUsers = event.key.startsWith('Arrow') ? `${KEY_USING_ELEMENTS}, input` : KEY_USING_ELEMENTS;
  if ((event.target as Element).closest(keyUsers) !== null) return;
  event.preventDefault();
  send({ kind });
}

export function handleShortcut(event: KeyboardEvent, state: State, send: Send): void {
  if (event.defaultPrevented || event.altKey) return;
  const target = event.target as Element;
  // Escape closes the dock even while the user types in it.
  const escapesDock = event.key === 'Escape' && !event.isComposing && target.closest('.side') !== null;
  if (isTyping(target) && !escapesDock) return;
  // The `fragment` attribute marks a playground that is the whole page, and so owns the URL's fragment.
  const isFullPage = (target.getRootNode() as ShadowRoot).host.hasAttribute('fragment');
  // In an embed the remote's keys belong to the host page, which scrolls or moves its slides with them.
  if (isFullPage) handleClickerKey(event, state, send);
  const intent = intentOf(event, state);
  if (intent === null) return;
  // This also tells the page around an embed that the key has been handled.
  event.preventDefault();
  if (escapesDock && intent.kind === 'details') closeDock(event, send);
  else send(intent);
}

function intentOf({ key, ctrlKey, metaKey, shiftKey, target }: KeyboardEvent, state: State): Intent | null {
  if (ctrlKey || metaKey) {
    if (key.toLowerCase() === 'z') return { kind: shiftKey ? 'redo' : 'undo' };
    return key === 'y' ? { kind: 'redo' } : null;
  }
  if (key === ',' || key === '.') return { kind: 'step', by: key === ',' ? -1 : 1 };
  if (key === '?') return { kind: 'help', open: true };
  return key === 'Escape' ? closeTopmost(state, (target as Node).getRootNode() as ShadowRoot) : null;
}

/** What Escape closes. The browser handles dialogs and popovers itself. */
function closeTopmost(state: State, root: ShadowRoot): Intent | null {
  if (root.querySelector(':modal, :popover-open') !== null) return null;
  if (state.selected !== null && !isInWorkTab(state)) return { kind: 'select', entity: null };
  return state.sideOpen ? { kind: 'details', open: false } : null;
}

export function isTyping(target: EventTarget | null): boolean {
  if (target instanceof HTMLTextAreaElement) return true;
  return target instanceof HTMLInputElement && !['range', 'radio', 'checkbox'].includes(target.type);
}
