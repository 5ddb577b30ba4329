// Pointer and keys on a picture, the same for the stage and the board: select, open a menu, show a tip, walk with the arrows.

import type { Seen } from '../engine/engine';
import type { Board } from '../engine/view';
import type { Download } from '../model/downloads';
import type { Thing } from '../model/thing';
import type { Frame } from '../scene/frame';
import { adopt } from './nodes';
import { onMenuAsked } from './press';
import type { Stops } from './stops';
import { type Meaning, meaningOf } from './things';
import { Tip, tipCss } from './tip';
import { Walk } from './walk';

export interface PictureIntents {
  /** For the scripts that only some pictures need. */
  download: Download;
  /** With `add`, extends the selection. */
  select(thing: Thing, add: boolean): void;
  /** Opens a partition's row where only one can be open; null closes it. */
  open(partition: string | null): void;
  produceTo(partition: string): void;
  /** Opens the menu of a thing beside a place. */
  menu(thing: Thing, at: DOMRect): void;
  /** The picture needs another part of the engine's board than before. */
  see(sight: Seen): void;
}

interface Found {
  meaning: Meaning;
  at: DOMRect;
}

/** What only the picture knows. */
interface Picture {
  board(): Board | undefined;
  /** The visible sign of a stop that is itself hidden. */
  signOf?(stop: HTMLElement): Element | null;
  /** What a canvas shows under the pointer. */
  paintedAt?(event: MouseEvent): Found | null | undefined;
  pointAt?(message: string | null): void;
}

/** A click on these opens their menu. For everything else it takes the second button, the menu key or a long press. */
const actors: readonly Thing['kind'][] = [
  'broker',
  'controller',
  'partition',
  'producer',
  'consumer',
  'group',
  'connection',
];

export class Input {
  readonly #root: HTMLElement;
  readonly #stops: Stops;
  readonly #intents: PictureIntents;
  readonly #picture: Picture;
  readonly #tip = new Tip();
  readonly #walk: Walk;
  #isOverPainted = false;

  constructor(root: HTMLElement, stops: Stops, intents: PictureIntents, picture: Picture) {
    this.#root = root;
    this.#stops = stops;
    this.#intents = intents;
    this.#picture = picture;
    this.#walk = new Walk(
      root,
      stops.byKey,
      (stop) => picture.signOf?.(stop) ?? null,
      (event) => this.#act(event),
    );
    adopt(root, tipCss);
    root.append(this.#tip.element);
    root.addEventListener('click', (event) => this.#act(event));
    // A shift click selects one more thing, and no text.
    root.addEventListener('mousedown', (event) => {
      if (!event.shiftKey) return;
      event.preventDefault();
      (event.target as Element).closest<HTMLElement>('[tabindex]')?.focus();
    });
    onMenuAsked(root, (event) => this.#openMenu(event));
    root.addEventListener('focusin', ({ target }) => this.#markFocus(target));
    root.addEventListener('focusout', () => this.#markFocus(null));
    root.addEventListener('pointerover', (event) => this.#point(event));
    root.addEventListener('pointermove', (event) => {
      const isOverPainted = picture.paintedAt?.(event) != null;
      if (isOverPainted || this.#isOverPainted) this.#point(event);
      this.#isOverPainted = isOverPainted;
    });
    root.addEventListener('pointerleave', () => {
      picture.pointAt?.(null);
      this.#tip.hide();
    });
  }

  /** Lets `draw` change the picture, and keeps the focus in it if what had the focus goes. */
  redraw({ selected, also }: Frame, draw: () => void): void {
    const { focused } = this.#walk;
    this.#stops.selected = selected;
    this.#stops.also = also;
    draw();
    this.#stops.forget();
    this.#walk.keep(focused);
    this.#tip.hide();
  }

  #act(event: Event): void {
    const { thing, opens, produces, acts } = this.#find(event)?.meaning ?? {};
    if (acts !== undefined) acts();
    else if (produces !== undefined) this.#intents.produceTo(produces);
    else if (opens !== undefined) this.#intents.open(opens);
    else if (thing && (event as MouseEvent | KeyboardEvent).shiftKey) this.#intents.select(thing, true);
    else if (thing && actors.includes(thing.kind)) this.#openMenu(event);
    else if (thing) this.#intents.select(thing, false);
  }

  /** The thing that an event targets, and its position. */
  #find(event: Event): Found | null {
    // A click made by a key has no place, and a `detail` of 0.
    const isAimed = event instanceof MouseEvent && !(event.type === 'click' && event.detail === 0);
    const painted = isAimed ? this.#picture.paintedAt?.(event) : null;
    if (painted) return painted;
    const found = meaningOf(event.composedPath());
    if (!found) return null;
    const { element, meaning } = found;
    if (isAimed && meaning.thing?.kind === 'connection')
      return { meaning, at: new DOMRect(event.clientX, event.clientY) };
    const sign = element instanceof HTMLElement ? this.#picture.signOf?.(element) : null;
    return { meaning, at: (sign ?? element).getBoundingClientRect() };
  }

  #openMenu(event: Event): void {
    const found = this.#find(event);
    if (!found?.meaning.thing) return;
    this.#tip.hide();
    this.#intents.menu(found.meaning.thing, found.at);
  }

  #point(event: Event): void {
    const found = this.#find(event);
    const thing = found?.meaning.thing;
    this.#picture.pointAt?.(thing?.kind === 'message' ? thing.key : null);
    this.#showTip(found);
  }

  #showTip(found: Found | null): void {
    const board = this.#picture.board();
    if (found && board) this.#tip.show(board, found.meaning, found.at, this.#root);
    else this.#tip.hide();
  }

  /** A hidden stop shows its focus on its visible sign. */
  #markFocus(stop: EventTarget | null): void {
    for (const marked of this.#root.querySelectorAll('[data-focused]')) marked.removeAttribute('data-focused');
    if (!(stop instanceof HTMLElement)) return;
    const sign = this.#picture.signOf?.(stop);
    const found = meaningOf([stop]);
    if (!sign || !found) return;
    sign.setAttribute('data-focused', '');
    this.#showTip({ meaning: found.meaning, at: sign.getBoundingClientRect() });
  }
}
