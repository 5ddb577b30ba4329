// Records what each DOM node of a picture represents, so that one event listener serves the whole picture.

import type { Entity } from '../model/entity';

/** What a node does on click, Enter or hover. */
export interface Interaction {
  entity?: Entity;
  /** Clicking it brings this partition onto the stage, instead of selecting. */
  opensPartition?: string;
  /** An action on the picture itself, such as listing a topic. */
  onActivate?: () => void;
  /** Overrides the tooltip. */
  description?: string;
}

const interactions = new WeakMap<Element, Interaction>();

export function setInteraction(element: Element, interaction: Interaction): void {
  interactions.set(element, interaction);
}

/** The innermost element on an event's path that has an interaction. */
export function findInteraction(path: readonly EventTarget[]): { interaction: Interaction; element: Element } | null {
  for (const target of path) {
    if (!(target instanceof Element)) continue;
    const interaction = interactions.get(target);
    if (interaction) return { interaction, element: target };
  }
  return null;
}
