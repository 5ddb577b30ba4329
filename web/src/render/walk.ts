// Keyboard navigation. The stage or the overview is one tab stop: arrows move between things, Enter selects, and Enter on a selected
// replica moves into its records.

import { type Direction, nearest } from '../scene/navigate';

const arrows: Record<string, Direction> = {
  ArrowLeft: 'left',
  ArrowRight: 'right',
  ArrowUp: 'up',
  ArrowDown: 'down',
};

export class Walk {
  readonly #root: HTMLElement;
  readonly #stops: ReadonlyMap<string, HTMLElement>;
  readonly #act: (event: Event) => void;
  /** Key of the stop that Tab reaches. */
  #current: string | null = null;
  /** Its element, which may have been recycled for another stop since. */
  #tabStop: HTMLElement | null = null;

  constructor(root: HTMLElement, stops: ReadonlyMap<string, HTMLElement>, act: (event: Event) => void) {
    this.#root = root;
    this.#stops = stops;
    this.#act = act;
    root.addEventListener('keydown', (event) => this.#key(event));
    root.addEventListener('focusin', (event) => this.#arrived(event.target));
  }

  /** What in the picture has the focus. */
  get focused(): HTMLElement | null {
    const owner = this.#root.getRootNode() as Document | ShadowRoot;
    const active = owner.activeElement;
    return active instanceof HTMLElement && this.#root.contains(active) ? active : null;
  }

  /** Keeps exactly one stop in the tab order. If that stop is gone, a replica takes its place and its focus. */
  keep(focusedBefore: HTMLElement | null): void {
    if (this.#current !== null && this.#stops.get(this.#current)?.isConnected) return;
    const keys = [...this.#stops.keys()];
    this.#current = keys.find((key) => key.startsWith('replica')) ?? keys[0] ?? null;
    const element = this.#current === null ? undefined : this.#stops.get(this.#current);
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

  #arrived(target: EventTarget | null): void {
    for (const [key, element] of this.#stops) {
      if (element !== target) continue;
      this.#moveTabStop(element);
      this.#current = key;
    }
  }

  #key(event: KeyboardEvent): void {
    const { focused } = this;
    if (!focused || event.altKey || event.ctrlKey || event.metaKey) return;
    // Controls and lists that scroll keep their keys.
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
    if (focused.classList.contains('hw-record-stop')) return this.#amongRecords(event.key, focused);
    return this.#go(event.key);
  }

  #enterRecords(focused: HTMLElement): boolean {
    if (focused.getAttribute('aria-selected') !== 'true') return false;
    const newest = [...focused.querySelectorAll<HTMLElement>('.hw-record-stop')].at(-1);
    newest?.focus({ preventScroll: true });
    return newest !== undefined;
  }

  #amongRecords(key: string, focused: HTMLElement): boolean {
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
      const seen = [...this.#stops].filter(([, element]) => element.isConnected);
      const rects = new Map(seen.map(([name, element]) => [name, element.getBoundingClientRect()]));
      const next = nearest(rects, this.#current, direction);
      if (next !== null) this.#stops.get(next)?.focus();
      return true;
    }
    if (key !== 'Home' && key !== 'End') return false;
    const all = [...this.#stops.values()].filter((element) => element.closest('.st-row, .ov-row'));
    all.at(key === 'Home' ? 0 : -1)?.focus();
    return true;
  }
}
