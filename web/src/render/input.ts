// Handles pointer and keyboard input for a picture, which is the stage or the strip above it:
// selection, menus, tooltips and arrow-key navigation. An entity is something selectable, such as a broker or a record.

import type { Viewport } from '../engine/viewport';
import type { Download } from '../model/store/downloads';
import type { Send } from '../model/store/intent';
import type { Entity } from '../model/subjects/entity';
import type { Popover } from '../scene/shape';
import type { Words } from '../text/words';
import { type Interactive, isInteractive } from './interaction';
import { navigateByKeys } from './keyboard';
import { onMenuRequest } from './menu_request';
import { Tooltip } from './tooltip';

/** The callbacks through which a picture reports what the user wants. */
export interface PictureIntents<Requested = Viewport> {
  words: Words;
  send: Send;
  /** Loads a script that only some pictures need. */
  download: Download;
  /** Opens an item's menu next to a rectangle on screen. */
  openMenu(entity: Entity, at: DOMRect): void;
  /** Asks the engine for a different part of the board. */
  setViewport(viewport: Requested): void;
}

/** A click on these kinds opens their menu. Others need a right click, the menu key or a long press. */
const KINDS_WITH_MENU = ['broker', 'controller', 'partition', 'producer', 'consumer', 'group', 'connection'];

/** Where a menu or a popover opens: beside the element, or for a connection, whose arrow is long, at the pointer. */
function anchorOf(event: Event, element: Interactive): DOMRect {
  // A click from the keyboard has no coordinates, and its `detail` is 0.
  const hasPointer = event instanceof MouseEvent && !(event.type === 'click' && event.detail === 0);
  const isAtPointer = hasPointer && element.interaction.entity?.kind === 'connection';
  return isAtPointer ? new DOMRect(event.x, event.y) : element.getBoundingClientRect();
}

/** Returns a function through which the picture must be drawn, so that the focus and the tooltip stay correct. */
export function handleInput(
  root: HTMLElement,
  intents: PictureIntents<never>,
  showPopover?: (popover: Popover, at: DOMRect) => void,
): (draw: () => void) => void {
  const tooltip = new Tooltip(root, intents.words);
  const openMenu = (event: Event, path: EventTarget[]) => {
    const element = path.find(isInteractive);
    const entity = element?.interaction.entity;
    if (!element || !entity) return;
    tooltip.hide();
    intents.openMenu(entity, anchorOf(event, element));
  };
  const activate = (event: Event) => {
    const element = event.composedPath().find(isInteractive);
    // A finger cannot point, so a press on a mark that does nothing else explains it.
    if (event instanceof MouseEvent && element !== event.composedPath()[0]) tooltip.showFor(event);
    else tooltip.hide();
    if (element === undefined) return;
    const { entity, intent, menu, popover } = element.interaction;
    const { shiftKey } = event as MouseEvent | KeyboardEvent;
    // The second click of a double click would land on the opposite verb, which has just taken the button's place.
    if (intent?.kind === 'act' && event instanceof MouseEvent && event.detail > 1) return;
    if (intent?.kind === 'ask') intents.send({ ...intent, at: anchorOf(event, element) });
    else if (intent !== undefined) intents.send(intent);
    else if (menu !== undefined) intents.send({ kind: 'menu', target: menu, at: anchorOf(event, element) });
    else if (popover !== undefined && !shiftKey) showPopover?.(popover, anchorOf(event, element));
    else if (entity && !shiftKey && KINDS_WITH_MENU.includes(entity.kind)) openMenu(event, event.composedPath());
    else if (entity) intents.send({ kind: 'select', entity, add: shiftKey });
  };
  const drawKeepingFocus = navigateByKeys(root, activate);
  root.addEventListener('click', activate);
  // Shift-click extends the selection, so the browser must not select text.
  root.addEventListener('mousedown', (event) => {
    if (!event.shiftKey) return;
    event.preventDefault();
    (event.target as Element).closest<HTMLElement>('[tabindex]')?.focus();
  });
  onMenuRequest(root, openMenu);
  // `pointerover` also fires when a menu closes or a mark moves under a resting pointer, so wait for a movement.
  const showTooltip = (event: PointerEvent) => tooltip.showFor(event);
  root.addEventListener('pointerover', () => root.addEventListener('pointermove', showTooltip, { once: true }));
  root.addEventListener('pointerleave', () => tooltip.hide());
  return (draw) => {
    drawKeepingFocus(draw);
    tooltip.update();
  };
}
