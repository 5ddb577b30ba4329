// Keyboard navigation. The stage, or the strip above it, is one tab stop. Arrow keys move between its items, Enter
// selects, and Enter on a selected replica moves into its records.

import { type Entity, sameEntity } from '../model/subjects/entity';
import { type Direction, nearestInDirection } from '../scene/navigate';
import { type Interactive, isInteractive } from './interaction';

const RECORD_SELECTOR = '.st-record';

/**
 * Listens for keys on `root`, whose items are its focusable nodes other than records. Returns a function that calls
 * `draw` and keeps one item in the tab order. If that item disappears, the first replica (`.st-panel`) takes its place
 * and its focus.
 */
export function navigateByKeys(root: HTMLElement, activate: (event: Event) => void): (draw: () => void) => void {
  const items = () => [...root.querySelectorAll(`[tabindex]:not(${RECORD_SELECTOR})`)].filter(isInteractive);
  let tabStop: Interactive | undefined;
  /** What `tabStop` represented when it was chosen. Its node may since have been reused for another item. */
  let tabStopEntity: Entity | undefined;
  /** Undefined if the node is gone, or has been reused for a shape that is no item. */
  const liveTabStop = () => (tabStop?.isConnected && isInteractive(tabStop) ? tabStop : undefined);
  const setTabStop = (item: Interactive | undefined) => {
    liveTabStop()?.setAttribute('tabindex', '-1');
    item?.setAttribute('tabindex', '0');
    [tabStop, tabStopEntity] = [item, item?.interaction.entity];
  };
  root.addEventListener('focusin', ({ target }) => {
    if (isInteractive(target) && items().includes(target)) setTabStop(target);
  });
  root.addEventListener('keydown', (event) => {
    const focused = event.target as HTMLElement;
    const hasModifier = event.altKey || event.ctrlKey || event.metaKey;
    // Native controls and scrollable lists handle keys themselves.
    if (hasModifier || focused.matches('button, input, summary, ul, section')) return;
    const next = destination(event.key, focused, items());
    if (next) (next as HTMLElement).focus({ preventScroll: next.matches(RECORD_SELECTOR) });
    else if (event.key === 'Enter' || event.key === ' ') activate(event);
    // Leave other keys to the browser. An arrow key at the edge (null) is consumed, so that it does not scroll the
    // page.
    else if (next === undefined) return;
    event.preventDefault();
    event.stopPropagation();
  });
  return (draw) => {
    const focused = (root.getRootNode() as ShadowRoot).activeElement;
    const wasInside = root.contains(focused);
    const focusedEntity = isInteractive(focused) ? focused.interaction.entity : undefined;
    draw();
    // A broker's … button goes when the broker stops, and leaves the focus to the broker's name.
    if (wasInside && focusedEntity && !focused?.isConnected) {
      const heir = items().find(({ interaction }) => sameEntity(interaction.entity ?? null, focusedEntity));
      if (heir) return heir.focus({ preventScroll: true });
    }
    const live = liveTabStop();
    if (live && sameEntity(live.interaction.entity ?? null, tabStopEntity ?? null)) return;
    const hadFocus = wasInside && (!focused?.isConnected || focused === tabStop);
    setTabStop(items().find((item) => item.matches('.st-panel')) ?? items()[0]);
    if (hadFocus) tabStop?.focus({ preventScroll: true });
  };
}

/** Where a key moves the focus: null if it is a navigation key with nowhere to go, and undefined for any other key. */
function destination(key: string, focused: HTMLElement, items: HTMLElement[]): Element | null | undefined {
  const direction = key.match(/^Arrow(\w+)/)?.[1]?.toLowerCase() as Direction | undefined;
  if (key === 'Enter' || key === ' ')
    return focused.matches('[aria-selected=true]')
      ? ([...focused.querySelectorAll(RECORD_SELECTOR)].at(-1) ?? null)
      : null;
  if (focused.matches(RECORD_SELECTOR)) {
    const sibling = direction === 'left' ? focused.previousElementSibling : focused.nextElementSibling;
    if (direction === 'left' || direction === 'right') return sibling?.matches(RECORD_SELECTOR) ? sibling : null;
    return direction || key === 'Escape' ? focused.closest('[role=gridcell]') : undefined;
  }
  const rects = () => new Map(items.map((item) => [item, item.getBoundingClientRect()]));
  if (direction) return nearestInDirection(rects(), focused, direction);
  const itemsInBrokerRows = items.filter((item) => item.closest('.st-row, .st-host'));
  return { Home: itemsInBrokerRows[0], End: itemsInBrokerRows.at(-1) }[key];
}
