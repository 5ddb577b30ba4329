// Pointer and keys on a picture, the same for the stage and the overview: select, open a menu, show a tip, walk with the arrows.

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
  /** Brings a partition onto the stage. */
  open(partition: string): void;
  /** Opens the menu of a thing beside a place. */
  menu(thing: Thing, at: DOMRect): void;
  /** The picture needs another part of the engine's board than before. */
  see(sight: Seen): void;
}

interface Found {
  meaning: Meaning;
  at: DOMRect;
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
  readonly #board: () => Board | undefined;
  readonly #tip = new Tip();
  readonly #walk: Walk;

  constructor(root: HTMLElement, stops: Stops, intents: PictureIntents, board: () => Board | undefined) {
    this.#root = root;
    this.#stops = stops;
    this.#intents = intents;
    this.#board = board;
    this.#walk = new Walk(root, stops.byKey, (event) => this.#act(event));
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
    root.addEventListener('pointerover', (event) => this.#showTip(this.#find(event)));
    root.addEventListener('pointerleave', () => this.#tip.hide());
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
    const { thing, opens, acts } = this.#find(event)?.meaning ?? {};
    if (acts !== undefined) acts();
    else if (opens !== undefined) this.#intents.open(opens);
    else if (thing && (event as MouseEvent | KeyboardEvent).shiftKey) this.#intents.select(thing, true);
    else if (thing && actors.includes(thing.kind)) this.#openMenu(event);
    else if (thing) this.#intents.select(thing, false);
  }

  /** The thing that an event targets, and its position. */
  #find(event: Event): Found | null {
    // A click made by a key has no place, and a `detail` of 0.
    const isAimed = event instanceof MouseEvent && !(event.type === 'click' && event.detail === 0);
    const found = meaningOf(event.composedPath());
    if (!found) return null;
    const { element, meaning } = found;
    if (isAimed && meaning.thing?.kind === 'connection')
      return { meaning, at: new DOMRect(event.clientX, event.clientY) };
    return { meaning, at: element.getBoundingClientRect() };
  }

  #openMenu(event: Event): void {
    const found = this.#find(event);
    if (!found?.meaning.thing) return;
    this.#tip.hide();
    this.#intents.menu(found.meaning.thing, found.at);
  }

  #showTip(found: Found | null): void {
    const board = this.#board();
    if (found && board) this.#tip.show(board, found.meaning, found.at, this.#root);
    else this.#tip.hide();
  }
}
