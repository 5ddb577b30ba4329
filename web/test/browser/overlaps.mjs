// @ts-check
// Whether any two texts of the whole page are printed on top of each other. Unlike the checks of scenes, this also sees
// what is HTML: the producer's form, the caption, the dock and the time bar.

/**
 * Runs in the page. A text counts as far as it is not clipped, and as long as no opaque layer, such as the time bar or
 * a popover, lies between the two.
 * @returns {string[]}
 */
export function overlappingTexts() {
  /** @typedef {{ left: number, right: number, top: number, bottom: number }} Box */
  const root = /** @type {ShadowRoot} */ (document.querySelector('highwater-playground')?.shadowRoot);
  /** @type {(a: Box, b: Box) => Box} */
  const shared = (a, b) => ({
    left: Math.max(a.left, b.left),
    right: Math.min(a.right, b.right),
    top: Math.max(a.top, b.top),
    bottom: Math.min(a.bottom, b.bottom),
  });
  /** @param {Box} box */
  const isEmpty = ({ left, right, top, bottom }) => right <= left || bottom <= top;
  const everywhere = { left: -1e6, right: 1e6, top: -1e6, bottom: 1e6 };

  /** @type {Map<Element, { clip: Box, layer: Element | null }>} */
  const contexts = new Map();
  /** @type {(element: Element | null) => { clip: Box, layer: Element | null }} */
  const contextOf = (element) => {
    if (element === null) return { clip: everywhere, layer: null };
    const known = contexts.get(element);
    if (known) return known;
    const { overflowX, overflowY, clipPath, position, backgroundColor } = getComputedStyle(element);
    const outer = contextOf(position === 'fixed' ? null : element.parentElement);
    const { left, right, top, bottom } =
      overflowX + overflowY === 'visiblevisible' ? everywhere : element.getBoundingClientRect();
    const own = {
      ...everywhere,
      ...(overflowX !== 'visible' && { left, right }),
      ...(overflowY !== 'visible' && { top, bottom }),
      // This leaves a text only for screen readers.
      ...(clipPath === 'inset(50%)' && { left: 0, right: 0 }),
    };
    // On a phone, "… more" and the links hide the end of a caption that is cut short.
    const isOnTop = position === 'fixed' || position === 'sticky' || element.matches('[data-fit=cut] .caption-end');
    const isLayer = isOnTop && backgroundColor !== 'rgba(0, 0, 0, 0)';
    const context = { clip: shared(outer.clip, own), layer: isLayer ? element : outer.layer };
    contexts.set(element, context);
    return context;
  };

  const texts = [];
  const range = document.createRange();
  for (const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT); walker.nextNode(); ) {
    const node = /** @type {Text} */ (walker.currentNode);
    const words = node.data.trim();
    const parent = node.parentElement;
    // A tooltip is meant to cover what is below it.
    if (
      words === '' ||
      parent === null ||
      parent.closest('.unseen, .hw-tip, .peek') ||
      parent.matches('details:not([open])')
    )
      continue;
    if (!parent.checkVisibility({ visibilityProperty: true, opacityProperty: true })) continue;
    const { clip, layer } = contextOf(parent);
    range.setStart(node, node.data.indexOf(words));
    range.setEnd(node, node.data.indexOf(words) + words.length);
    for (const { left, right, top, bottom, height } of range.getClientRects()) {
      // A line's box is higher than its letters.
      const letters = { left: left + 1, right: right - 1, top: top + 0.2 * height, bottom: bottom - 0.2 * height };
      const ink = shared(letters, clip);
      if (!isEmpty(ink)) texts.push({ words, node, ink, layer });
    }
  }
  if (texts.length < 20) throw new Error('The page has hardly any text.');
  return texts.flatMap((text, index, all) =>
    all
      .slice(index + 1)
      .filter(({ node, ink, layer }) => node !== text.node && layer === text.layer && !isEmpty(shared(ink, text.ink)))
      .map(({ words }) => `"${text.words}" overlaps "${words}"`),
  );
}

/** Runs in the page: the words of the producer's form that are cut off or leave it. */
export function clippedFormTexts() {
  const form = document.querySelector('highwater-playground')?.shadowRoot?.querySelector('.st-sender');
  const end = form?.getBoundingClientRect().right ?? 0;
  return [...(form?.querySelectorAll('button, b, span, .st-price') ?? [])]
    .filter((part) => part.checkVisibility({ opacityProperty: true }))
    .filter((part) => part.scrollWidth > part.clientWidth + 1 || part.getBoundingClientRect().right > end + 1)
    .map((part) => `"${part.textContent?.trim()}" is cut off`);
}
