// Handles pointer and keyboard input for the stage and the overview: selection, menus, tooltips and arrow-key navigation.

import type { Board } from '../engine/view';
import type { Viewport } from '../engine/viewport';
import type { Download } from '../model/downloads';
import type { Entity } from '../model/entity';
import type { Frame } from '../scene/frame';
import type { FocusTargets } from './focus_targets';
import { findInteraction, type Interaction } from './interaction';
import { KeyboardNavigation } from './keyboard';
import { onMenuRequest } from './menu_request';
import { adoptStyle } from './nodes';
import { Tooltip, tooltipCss } from './tooltip';

/** The callbacks through which a picture reports what the user wants. */
export interface PictureIntents {
  /** Loads a script that only some pictures need. */
  download: Download;
  /** With `add`, extends the selection. */
  select(entity: Entity, add: boolean): void;
  /** Brings a partition onto the stage. */
  open(partition: string): void;
  /** Opens an item's menu next to a rectangle on screen. */
  menu(entity: Entity, at: DOMRect): void;
  /** Asks the engine for a different part of the board. */
  setViewport(viewport: Viewport): void;
}

interface Hit {
  interaction: Interaction;
  at: DOMRect;
}

/** A click on these kinds opens their menu. Others need a right click, the menu key or a long press. */
const KINDS_WITH_MENU: readonly Entity['kind'][] = [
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
  readonly #targets: FocusTargets;
  readonly #intents: PictureIntents;
  readonly #board: () => Board | undefined;
  readonly #tip = new Tooltip();
  readonly #keyboard: KeyboardNavigation;

  constructor(root: HTMLElement, targets: FocusTargets, intents: PictureIntents, board: () => Board | undefined) {
    this.#root = root;
    this.#targets = targets;
    this.#intents = intents;
    this.#board = board;
    this.#keyboard = new KeyboardNavigation(root, targets.byKey, (event) => this.#act(event));
    adoptStyle(root, tooltipCss);
    root.append(this.#tip.element);
    root.addEventListener('click', (event) => this.#act(event));
    // Shift-click extends the selection, so the browser must not select text.
    root.addEventListener('mousedown', (event) => {
      if (!event.shiftKey) return;
      event.preventDefault();
      (event.target as Element).closest<HTMLElement>('[tabindex]')?.focus();
    });
    onMenuRequest(root, (event) => this.#openMenu(event));
    root.addEventListener('pointerover', (event) => this.#showTip(this.#find(event)));
    root.addEventListener('pointerleave', () => this.#tip.hide());
  }

  /** Calls `draw`, and keeps the focus inside the picture if the focused element is removed. */
  redraw({ selected, also }: Frame, draw: () => void): void {
    const { focused } = this.#keyboard;
    this.#targets.selected = selected;
    this.#targets.also = also;
    draw();
    this.#targets.prune();
    this.#keyboard.keep(focused);
    this.#tip.hide();
  }

  #act(event: Event): void {
    const { entity, opensPartition, onActivate } = this.#find(event)?.interaction ?? {};
    if (onActivate !== undefined) onActivate();
    else if (opensPartition !== undefined) this.#intents.open(opensPartition);
    else if (entity && (event as MouseEvent | KeyboardEvent).shiftKey) this.#intents.select(entity, true);
    else if (entity && KINDS_WITH_MENU.includes(entity.kind)) this.#openMenu(event);
    else if (entity) this.#intents.select(entity, false);
  }

  /** The thing that an event targets, and its position. */
  #find(event: Event): Hit | null {
    // A click from the keyboard has no coordinates, and its `detail` is 0.
    const hasCoordinates = event instanceof MouseEvent && !(event.type === 'click' && event.detail === 0);
    const hit = findInteraction(event.composedPath());
    if (!hit) return null;
    const { element, interaction } = hit;
    if (hasCoordinates && interaction.entity?.kind === 'connection')
      return { interaction, at: new DOMRect(event.clientX, event.clientY) };
    return { interaction, at: element.getBoundingClientRect() };
  }

  #openMenu(event: Event): void {
    const hit = this.#find(event);
    if (!hit?.interaction.entity) return;
    this.#tip.hide();
    this.#intents.menu(hit.interaction.entity, hit.at);
  }

  #showTip(hit: Hit | null): void {
    const board = this.#board();
    if (hit && board) this.#tip.show(board, hit.interaction, hit.at, this.#root);
    else this.#tip.hide();
  }
}
