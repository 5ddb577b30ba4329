// A Lit directive that sets an element's inline style, and on later renders writes only the declarations that have
// changed. That lets Chromium patch the computed style of an element that has merely moved. If the whole attribute is
// replaced, or if it has a custom property, Chromium resolves every rule and `var()` again, at up to nine times the
// cost.

import { Directive, directive, type ElementPart } from 'lit/directive.js';
import { noChange } from 'lit/html.js';

/** `css` is `name:value` pairs joined by `;`. Lit's `styleMap` would write every property at each render. */
export const styled = directive(
  class extends Directive {
    #css = '';

    render(_css: string) {
      return noChange;
    }

    override update({ element }: ElementPart, [css]: [string]) {
      if (css !== this.#css) restyle((element as HTMLElement).style, this.#css, css);
      this.#css = css;
      return noChange;
    }
  },
);

const propertyNamesOf = (css: string) => css.replace(/:[^;]*/g, '');

function restyle(style: CSSStyleDeclaration, oldCss: string, css: string): void {
  if (propertyNamesOf(oldCss) !== propertyNamesOf(css)) {
    style.cssText = css;
    return;
  }
  const oldDeclarations = oldCss.split(';');
  for (const [index, declaration] of css.split(';').entries())
    if (declaration !== oldDeclarations[index]) style.setProperty(...(declaration.split(':') as [string, string]));
}
