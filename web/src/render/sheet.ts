// Style sheets shared by all elements of a page. They are constructed, so a strict content security policy allows them.

const sheets = new Map<string, CSSStyleSheet>();

export function sheet(css: string): CSSStyleSheet {
  let shared = sheets.get(css);
  if (shared === undefined) {
    shared = new CSSStyleSheet();
    shared.replaceSync(css);
    sheets.set(css, shared);
  }
  return shared;
}
