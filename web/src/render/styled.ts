// Sets an element's inline style, and afterwards only the declarations that change. Chromium then patches the computed style of
// an element that has merely moved. Replacing the whole attribute resolves every rule and `var()` again, at up to nine times the
// cost; so does a custom property among the declarations.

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

const namesOf = (css: string) => css.replace(/:[^;]*/g, '');

function restyle(style: CSSStyleDeclaration, before: string, css: string): void {
  if (namesOf(before) !== namesOf(css)) {
    style.cssText = css;
    return;
  }
  const previous = before.split(';');
  for (const [index, declaration] of css.split(';').entries())
    if (declaration !== previous[index]) style.setProperty(...(declaration.split(':') as [string, string]));
}
