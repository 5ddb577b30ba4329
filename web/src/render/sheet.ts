// Style sheets shared by all elements of a page. They are `CSSStyleSheet` objects, which a strict content security
// policy allows.

const sheets = new Map<string, CSSStyleSheet>();
/** The factor applied to all `rem` lengths, and the root font size in px that it was chosen for. */
let rem = { scale: 1, rootSize: 0 };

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
export const remOf = (px: number): string => `${(rem.scale * px) / 16}rem`;

/**
 * Our lengths are in `rem`, so that they follow the reader's text size. But many themes use the root font only as a
 * unit: for 16 px text, mdBook has a 10 px root, and Material for MkDocs one of 20 px. So our `rem` is scaled to be no
 * larger than the text around the element, and never smaller than the size that the reader has set in the browser.
 * The first element on a page decides for all of them.
 */
export function fitRemTo(root: ShadowRoot, signal: AbortSignal): void {
  const rescale = () => {
    const rootSize = fontSizeOf(document.documentElement);
    if (!root.isConnected || !rootSize || rootSize === rem.rootSize) return;
    const pageSize = Math.min(rootSize, fontSizeOf(root.host.parentElement ?? document.documentElement));
    const before = rem.scale;
    rem = { scale: Math.max(pageSize, readersFontSize(root)) / rootSize, rootSize };
    if (rem.scale !== before) for (const [css, sheet] of sheets) sheet.replaceSync(withScaledRem(css));
  };
  rescale();
  // A theme's root font may depend on the width of the window.
  addEventListener('resize', rescale, { signal });
}

const fontSizeOf = (element: Element) => Number.parseFloat(getComputedStyle(element).fontSize);

function readersFontSize(root: ShadowRoot): number {
  const probe = root.appendChild(document.createElement('span'));
  probe.style.font = 'medium serif';
  const size = fontSizeOf(probe);
  probe.remove();
  return size;
}

/** Media queries are skipped, because their `rem` does not depend on the page. */
function withScaledRem(css: string): string {
  if (rem.scale === 1) return css;
  return css.replace(/@media[^{]*|(\d*\.?\d+)rem\b/g, (match, rems) => (rems ? `${rems * rem.scale}rem` : match));
}
