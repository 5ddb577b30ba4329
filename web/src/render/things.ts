// Maps DOM nodes to the things they represent, so that one listener serves the whole picture.

import type { Thing } from '../model/thing';

/** What a node does on click, Enter or hover. */
export interface Meaning {
  thing?: Thing;
  /** Clicking it brings this partition onto the stage, instead of selecting. */
  opens?: string;
  /** An action on the picture itself, such as listing a topic. */
  acts?: () => void;
  /** Overrides the tooltip. */
  said?: string;
}

const meanings = new WeakMap<Element, Meaning>();

export function mean(element: Element, meaning: Meaning): void {
  meanings.set(element, meaning);
}

/** The innermost meaning among the elements of an event's path. */
export function meaningOf(path: readonly EventTarget[]): { meaning: Meaning; element: Element } | null {
  for (const target of path) {
    if (!(target instanceof Element)) continue;
    const meaning = meanings.get(target);
    if (meaning) return { meaning, element: target };
  }
  return null;
}
