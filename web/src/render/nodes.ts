// DOM helpers for elements that no template renders.

import { sharedStyleSheet } from './sheet';

export function createElement(tag: string, className: string, ...children: Node[]): HTMLElement {
  const element = document.createElement(tag);
  if (className) element.className = className;
  element.append(...children);
  return element;
}

/** Adds a style sheet to the root that a node is in, once. */
export function adoptStyle(within: Node, css: string): void {
  const owner = within.getRootNode() as Document | ShadowRoot;
  if (!owner.adoptedStyleSheets.includes(sharedStyleSheet(css))) owner.adoptedStyleSheets.push(sharedStyleSheet(css));
}

/** Screen pixels per CSS pixel of an element. It differs from 1 if the embedding page applies `transform` or `zoom`. */
export function scaleOf(element: HTMLElement): number {
  const { width } = element.getBoundingClientRect();
  // `offsetWidth` is rounded, so a difference below 1 px does not mean scaling.
  return Math.abs(width - element.offsetWidth) < 1 ? 1 : width / element.offsetWidth;
}
