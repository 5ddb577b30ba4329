// Keyboard navigation. The stage or the overview is one tab stop. Arrow keys move between its items, Enter selects, and Enter on
// a selected replica moves into its records.

import { type Direction, nearest } from '../scene/navigate';

const arrows: Record<string, Direction> = {
  ArrowLeft: 'left',
  ArrowRight: 'right',
  ArrowUp: 'up',
  ArrowDown: 'down',
};

export class KeyboardNavigation {
  readonly #root: HTMLElement;
  readonly #targets: ReadonlyMap<string, HTMLElement>;
  readonly #act: (event: Event) => void;
  /** The key of the target that Tab reaches. */
  #current: string | null = null;
  /** That target's element, which may since have been reused for another target. */
  #tabStop: HTMLElement | null = null;

  constructor(root: HTMLElement, targets: ReadonlyMap<string, HTMLElement>, act: (event: Event) => void) {
    this.#root = root;
    this.#targets = targets;
    this.#act = act;
    root.addEventListener('keydown', (event) => this.#key(event));
    root.addEventListener('focusin', (event) => this.#onFocus(event.target));
  }

  /** The focused element, if it is inside the picture. */
  get focused(): HTMLElement | null {
    const owner = this.#root.getRootNode() as Document | ShadowRoot;
    const active = owner.activeElement;
    return active instanceof HTMLElement && this.#root.contains(active) ? active : null;
  }

  /** Keeps exactly one target in the tab order. If it has been removed, a replica takes its place and its focus. */
  keep(focusedBefore: HTMLElement | null): void {
    if (this.#current !== null && this.#targets.get(this.#current)?.isConnected) return;
    const keys = [...this.#targets.keys()];
    this.#current = keys.find((key) => key.startsWith('replica')) ?? keys[0] ?? null;
    const element = this.#current === null ? undefined : this.#targets.get(this.#current);
    if (!element) return;
    const hadFocus = focusedBefore !== null && (!focusedBefore.isConnected || focusedBefore === this.#tabStop);
    this.#moveTabStop(element);
    if (hadFocus) element.focus({ preventScroll: true });
  }

  #moveTabStop(element: HTMLElement): void {
    if (this.#tabStop !== null) this.#tabStop.tabIndex = -1;
    element.tabIndex = 0;
    this.#tabStop = element;
  }

  #onFocus(target: EventTarget | null): void {
    for (const [key, element] of this.#targets) {
      if (element !== target) continue;
      this.#moveTabStop(element);
      this.#current = key;
    }
  }

  #key(event: KeyboardEvent): void {
    const { focused } = this;
    if (!focused || event.altKey || event.ctrlKey || event.metaKey) return;
    // Native controls and scrollable lists handle keys themselves.
    if (focused.matches('button, input, summary, ul, section')) return;
    if (!this.#handles(event, focused)) return;
    event.preventDefault();
    event.stopPropagation();
  }

  #handles(event: KeyboardEvent, focused: HTMLElement): boolean {
    if (event.key === 'Enter' || event.key === ' ') {
      if (!this.#enterRecords(focused)) this.#act(event);
      return true;
    }
    if (focused.classList.contains('hw-record-stop')) return this.#moveAmongRecords(event.key, focused);
    return this.#go(event.key);
  }

  #enterRecords(focused: HTMLElement): boolean {
    if (focused.getAttribute('aria-selected') !== 'true') return false;
    const newest = [...focused.querySelectorAll<HTMLElement>('.hw-record-stop')].at(-1);
    newest?.focus({ preventScroll: true });
    return newest !== undefined;
  }

  #moveAmongRecords(key: string, focused: HTMLElement): boolean {
    const cell = focused.closest('[role=gridcell]');
    const to = {
      ArrowLeft: focused.previousElementSibling,
      ArrowRight: focused.nextElementSibling,
      ArrowUp: cell,
      ArrowDown: cell,
      Escape: cell,
    }[key];
    if (to === undefined) return false;
    if (to instanceof HTMLElement) to.focus({ preventScroll: true });
    return true;
  }

  #go(key: string): boolean {
    const direction = arrows[key];
    if (direction && this.#current !== null) {
      const seen = [...this.#targets].filter(([, element]) => element.isConnected);
      const rects = new Map(seen.map(([name, element]) => [name, element.getBoundingClientRect()]));
      const next = nearest(rects, this.#current, direction);
      if (next !== null) this.#targets.get(next)?.focus();
      return true;
    }
    if (key !== 'Home' && key !== 'End') return false;
    const all = [...this.#targets.values()].filter((element) => element.closest('.st-row, .ov-row'));
    all.at(key === 'Home' ? 0 : -1)?.focus();
    return true;
  }
}
