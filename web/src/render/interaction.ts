// What a DOM node of a picture (the stage or the overview grid) represents. Templates set it as the node's property `interaction`, so that one event listener
// serves the whole picture. A node that also has a `tabindex` can be reached with the arrow keys.

import type { Entity } from '../model/entity';

/** What a node does on click, Enter or hover. */
export interface Interaction {
  /** The broker, record or other thing that the node stands for, and that a click selects. */
  entity?: Entity;
  /** Clicking it brings this partition onto the stage, instead of selecting. */
  opensPartition?: string;
  /** An action on the picture itself, such as listing a topic. */
  onActivate?: () => void;
  tooltip?: string;
}

export type Interactive = HTMLElement & { interaction: Interaction };

export const isInteractive = (target: EventTarget | null): target is Interactive =>
  target !== null && 'interaction' in target;

/** Ignores the click that ends the current gesture, such as a drag or a long press. */
export function ignoreNextClick(root: HTMLElement): void {
  const ignore = (event: Event) => event.stopImmediatePropagation();
  root.addEventListener('click', ignore, { capture: true, once: true });
  root.addEventListener('pointerdown', () => root.removeEventListener('click', ignore, true), { once: true });
}
