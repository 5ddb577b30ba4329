// Style sheets shared by all elements of a page. They are `CSSStyleSheet` objects, which a strict content security
// policy allows.

const sheets = new Map<string, CSSStyleSheet>();
/** The factor applied to all `rem` lengths. The first playground element on the page sets it. */
let remScale: number | undefined;

export function sharedStyleSheet(css: string): CSSStyleSheet {
  let shared = sheets.get(css);
  if (shared === undefined) {
    shared = new CSSStyleSheet();
    shared.replaceSync(withScaledRem(css));
    sheets.set(css, shared);
  }
  return shared;
}

/** A length for an attribute or an inline style, converted from px at the usual root font size of 16 px. */
export const remOf = (px: number): string => `${((remScale ?? 1) * px) / 16}rem`;

/**
 * Our lengths are in `rem`, so that they follow the user's text size. Some themes enlarge the root font and set their
 * text smaller again; Material for MkDocs has a 20 px root and 16 px text. There a `rem` is scaled down to the text
 * around the element, but not below the size that the user has chosen in the browser. Call it before the first sheet is
 * made.
 */
export function fitRemTo(root: ShadowRoot): void {
  if (remScale !== undefined) return;
  const sizeOf = (element: Element) => Number.parseFloat(getComputedStyle(element).fontSize);
  const rootSize = sizeOf(document.documentElement);
  const surroundingSize = sizeOf(root.host.parentElement ?? root.host);
  remScale = 1;
  if (!(surroundingSize < rootSize)) return;
  // The size `medium` is the one that the user has chosen in the browser.
  const probe = root.appendChild(document.createElement('span'));
  probe.style.font = 'medium serif';
  remScale = Math.min(1, Math.max(surroundingSize, sizeOf(probe)) / rootSize);
  probe.remove();
}

/** Applies `remScale` to a style sheet. Media queries are skipped, because their `rem` does not depend on the page. */
function withScaledRem(css: string): string {
  const scale = remScale ?? 1;
  if (scale === 1) return css;
  return css.replace(/@media[^{]*|(\d*\.?\d+)rem\b/g, (match, rems) => (rems ? `${rems * scale}rem` : match));
}
