// Keyboard shortcuts that work anywhere in the playground, except in text fields.

import { isInWorkTab } from '../model/store/dock';
import type { Intent, Send } from '../model/store/intent';
import type { State } from '../model/store/state';
import { isOnSite } from '../text/site_pages';
import { leaveTour } from './caption';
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

/** Elements that use those keys themselves: drop-downs, the dock, the overview, Internals' lists, open popovers. */
const KEY_USING_ELEMENTS = 'select, .side, .ov, .st-internals, :popover-open';
/** In these an arrow key moves a slider or the focus. It must not press *Next*, which may crash a broker. */
const ARROW_USING_ELEMENTS = `${KEY_USING_ELEMENTS}, input, .st-stage, .cluster-switch`;

/** Whether a page or the changes of "What if" are shown in place of the stage. */
const isStageReplaced = ({ page, whatIf }: State) => page !== null || whatIf?.change === null;

/**
 * Moves the story on or back, like *Next* and *Back*, if `event` is a clicker's key that the focused element does not
 * use.
 */
function handleClickerKey(event: KeyboardEvent, state: State, send: Send, root: ShadowRoot): void {
  const kind = CLICKER_KEYS[event.key];
  const hasModifier = event.altKey || event.ctrlKey || event.metaKey || event.shiftKey;
  if (kind === undefined || isStageReplaced(state) || hasModifier) return;
  // A reader who scrolls down to the brokers must not crash one.
  const isTallerThanWindow = (root.querySelector('.full-page')?.clientHeight ?? 0) > innerHeight;
  if (isTallerThanWindow && ['ArrowDown', 'ArrowUp'].includes(event.key)) return;
  const keyUsers = event.key.startsWith('Arrow') ? ARROW_USING_ELEMENTS : KEY_USING_ELEMENTS;
  if ((event.target as Element).closest(keyUsers) !== null) return;
  event.preventDefault();
  // The tour may end on another page, which the store cannot open.
  const isTourOver = kind === 'next' && state.shownRun?.suggestion?.action.kind === 'essay';
  if (isTourOver) leaveTour(state, isOnSite(root.host), send);
  else send({ kind });
}

/** `root` has to be given for a key that was pressed outside the playground. */
export function handleShortcut(
  event: KeyboardEvent,
  state: State,
  send: Send,
  root = (event.target as Node).getRootNode() as ShadowRoot,
): void {
  if (event.defaultPrevented || event.altKey) return;
  const target = event.target as Element;
  // Escape closes the dock even while the user types in it.
  const escapesDock = event.key === 'Escape' && !event.isComposing && target.closest('.side') !== null;
  if (isTyping(target) && !escapesDock) return;
  // The `fragment` attribute marks a playground that is the whole page, and so owns the URL's fragment.
  const isFullPage = root.host.hasAttribute('fragment');
  // In an embed the remote's keys belong to the host page, which scrolls or moves its slides with them.
  if (isFullPage && !state.isSelfContained) handleClickerKey(event, state, send, root);
  const intent = intentOf(event, state, root);
  if (intent === null) return;
  // This also tells the page around an embed that the key has been handled.
  event.preventDefault();
  if (escapesDock && intent.kind === 'details') closeDock(event, send);
  else send(intent);
}

function intentOf({ key, ctrlKey, metaKey, shiftKey }: KeyboardEvent, state: State, root: ShadowRoot): Intent | null {
  if (key === '?' && !ctrlKey && !metaKey) return { kind: 'help', open: true };
  if (key === 'Escape') return closeTopmost(state, root);
  // The other keys would change a run that is out of sight.
  if (isStageReplaced(state)) return null;
  if (ctrlKey || metaKey) {
    if (state.whatIf !== null) return null;
    if (key.toLowerCase() === 'z') return { kind: shiftKey ? 'redo' : 'undo' };
    return key === 'y' ? { kind: 'redo' } : null;
  }
  return key === ',' || key === '.' ? { kind: 'step', by: key === ',' ? -1 : 1 } : null;
}

/** What Escape closes. The browser handles dialogs and popovers itself. */
function closeTopmost(state: State, root: ShadowRoot): Intent | null {
  if (root.querySelector(':modal, :popover-open') !== null) return null;
  // An embed with minimal controls (class `bare`) has nothing but its comparison to show.
  if (state.whatIf !== null && state.page === null)
    return root.querySelector('.bare') ? null : { kind: 'what-if', whatIf: null };
  if (state.selected !== null && !isInWorkTab(state)) return { kind: 'select', entity: null };
  return state.sideOpen ? { kind: 'details', open: false } : null;
}

export function isTyping(target: EventTarget | null): boolean {
  if (target instanceof HTMLTextAreaElement) return true;
  return target instanceof HTMLInputElement && !['range', 'radio', 'checkbox'].includes(target.type);
}
