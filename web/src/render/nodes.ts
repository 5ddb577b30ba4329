// DOM helpers for elements that no template renders. The setters write only changed values.

import type { Shape } from '../scene/symbols';
import { sheet } from './sheet';

export function createElement<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  className: string,
  ...children: (Node | string)[]
): HTMLElementTagNameMap[Tag] {
  const element = document.createElement(tag);
  if (className) element.className = className;
  element.append(...children);
  return element;
}

/** Sets an attribute if its value differs; null removes it. */
export function setAttribute(element: Element, name: string, value: string | null): void {
  if (element.getAttribute(name) === value) return;
  if (value === null) element.removeAttribute(name);
  else element.setAttribute(name, value);
}

/** Sets a CSS custom property. */
export function setCustomProperty(element: HTMLElement, name: string, value: number): void {
  if (element.style.getPropertyValue(name) !== String(value)) element.style.setProperty(name, String(value));
}

export function shapeNode({ tag, style, attributes }: Shape): SVGElement {
  const element = document.createElementNS('http://www.w3.org/2000/svg', tag);
  for (const [name, value] of Object.entries({ class: `hw-${style}`, ...attributes }))
    element.setAttribute(name, String(value));
  return element;
}

/** Adds a style sheet to the root that a node is in, once. */
export function adoptStyle(within: Node, css: string): void {
  const owner = within.getRootNode();
  if (!(owner instanceof Document || owner instanceof ShadowRoot))
    throw new Error('The stage needs a host in the page');
  if (!owner.adoptedStyleSheets.includes(sheet(css))) owner.adoptedStyleSheets.push(sheet(css));
}

/** Screen pixels per CSS pixel of an element. It differs from 1 under a host page's `transform` or `zoom`. */
export function scaleOf(element: HTMLElement): number {
  const { width } = element.getBoundingClientRect();
  // offsetWidth is rounded.
  return Math.abs(width - element.offsetWidth) < 1 ? 1 : width / element.offsetWidth;
}
