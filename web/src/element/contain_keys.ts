// Stops the key events that the playground uses from reaching the page around it. Outside the shadow root every key
// seems to be pressed on the element itself, so a site cannot tell that its "/" shortcut was typed into a field, or
// that Space pressed a button.

import { isTyping } from '../panel/keys';

/** The keys that move a slider or choose a radio button. */
const ADJUSTING_KEYS = /^(Arrow\w+|Page\w+|Home|End)$/;

export function containKeys(root: ShadowRoot, signal: AbortSignal): void {
  // Some sites act on `keypress` or `keyup`, so those events are stopped whenever the key's `keydown` was.
  const containedKeyCodes = new Set<string>();
  const contain = (event: Event) => {
    if (!(event instanceof KeyboardEvent)) return;
    if (event.type === 'keydown') {
      if (isUsedByPlayground(event, root)) containedKeyCodes.add(event.code);
      else containedKeyCodes.delete(event.code);
    }
    if (containedKeyCodes.has(event.code)) event.stopPropagation();
  };
  for (const type of ['keydown', 'keypress', 'keyup']) root.addEventListener(type, contain, { signal });
}

/** Whether one of our handlers took the key, or the browser is about to apply it to one of our controls. */
function isUsedByPlayground(event: KeyboardEvent, root: ShadowRoot): boolean {
  const { defaultPrevented, key, ctrlKey, metaKey, altKey, target } = event;
  if (defaultPrevented || root.querySelector(':modal') !== null) return true;
  if (key === 'Escape') return root.querySelector(':popover-open') !== null;
  // Windows reports AltGr, which types characters, as Ctrl and Alt together.
  const isShortcut = (metaKey || (ctrlKey && !altKey)) && key.length === 1;
  if (key === 'Tab' || isShortcut || !(target instanceof Element)) return false;
  if (isTyping(target) || target.matches('select')) return true;
  if (key === ' ' || key === 'Enter') return target.matches('button, summary, input, a');
  return ADJUSTING_KEYS.test(key) && target.matches('[type="range"], [type="radio"]');
}
