// DOM helpers for what is not drawn by a template. The setters write only changed values.

import type { Shape } from '../scene/sign';
import { sheet } from './sheet';

export function html<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  className: string,
  ...children: (Node | string)[]
): HTMLElementTagNameMap[Tag] {
  const element = document.createElement(tag);
  if (className) element.className = className;
  element.append(...children);
  return element;
}

/** Writes an attribute if it differs; null takes it away. */
export function attribute(element: Element, name: string, value: string | null): void {
  if (element.getAttribute(name) === value) return;
  if (value === null) element.removeAttribute(name);
  else element.setAttribute(name, value);
}

/** Sets or removes a boolean attribute for the style sheet. */
export function flag(element: Element, name: string, on: boolean): void {
  attribute(element, name, on ? '' : null);
}

/** Sets a CSS custom property. */
export function custom(element: HTMLElement, name: string, value: number): void {
  if (element.style.getPropertyValue(name) !== String(value)) element.style.setProperty(name, String(value));
}

export function shapeNode({ tag, look, at }: Shape): SVGElement {
  const element = document.createElementNS('http://www.w3.org/2000/svg', tag);
  for (const [name, value] of Object.entries({ class: `hw-${look}`, ...at })) element.setAttribute(name, String(value));
  return element;
}

/** Adds a style sheet to the root that a node is in, once. */
export function adopt(within: Node, css: string): void {
  const owner = within.getRootNode();
  if (!(owner instanceof Document || owner instanceof ShadowRoot))
    throw new Error('The stage needs a host in the page');
  if (!owner.adoptedStyleSheets.includes(sheet(css))) owner.adoptedStyleSheets.push(sheet(css));
}

/** Screen px for one px of an element: other than 1 under a host page's `transform` or `zoom`. */
export function scaleOf(element: HTMLElement): number {
  const { width } = element.getBoundingClientRect();
  // offsetWidth is rounded.
  return Math.abs(width - element.offsetWidth) < 1 ? 1 : width / element.offsetWidth;
}
