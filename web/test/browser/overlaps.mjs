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
    const isOnTop = position === 'fixed' || position === 'sticky';
    const isLayer = isOnTop && backgroundColor !== 'rgba(0, 0, 0, 0)';
    const context = { clip: shared(outer.clip, own), layer: isLayer ? element : outer.layer };
    contexts.set(element, context);
    return context;
  };

  const texts = [];
  const range = document.createRange();
  for (const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT); walker.nextNode();) {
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

/**
 * Runs in the page: the texts and controls that are cut off by a box that doesn't scroll that way or by the window's
 * sides, and the words that have lost letters to an ellipsis.
 * @returns {string[]}
 */
export function clippedTexts() {
  const root = /** @type {ShadowRoot} */ (document.querySelector('highwater-playground')?.shadowRoot);
  // A band's label leaves out whole words, and the time bar whole notes.
  const unread = '.unseen, .skip, .st-motion, .band-label, .time-notes, textarea, option';
  const isShown = (/** @type {Element} */ element) =>
    element.closest(`${unread}, details:not([open]) > :not(summary)`) === null &&
    element.checkVisibility({ visibilityProperty: true, opacityProperty: true });
  /** @type {(box: DOMRect, within: Element | null, slack: number) => boolean} */
  const isCut = (box, within, slack) => {
    let [across, down] = [true, true];
    for (let element = within; element !== null; element = element.parentElement) {
      const { overflowX, overflowY, position, clipPath } = getComputedStyle(element);
      if (clipPath === 'inset(50%)') return false;
      across &&= !/auto|scroll/.test(overflowX);
      down &&= !/auto|scroll/.test(overflowY);
      // What sticks out of a button is as hard to read as what is cut.
      const clipsAcross = overflowX !== 'visible' || element.matches('.st-sender, .st-sender :is(button, label)');
      if (clipsAcross || overflowY !== 'visible') {
        const { left, right, top, bottom } = element.getBoundingClientRect();
        if (across && clipsAcross && (box.left < left - 1 || box.right > right + 1)) return true;
        if (down && overflowY !== 'visible' && (box.top + slack < top || box.bottom - slack > bottom)) return true;
      }
      if (position === 'fixed') break;
    }
    return across && (box.left < -1 || box.right > innerWidth + 1);
  };

  const faults = new Set();
  const range = document.createRange();
  for (const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT); walker.nextNode();) {
    const node = /** @type {Text} */ (walker.currentNode);
    const words = node.data.trim();
    if (words === '' || node.parentElement === null || !isShown(node.parentElement)) continue;
    range.setStart(node, node.data.indexOf(words));
    range.setEnd(node, node.data.indexOf(words) + words.length);
    // A line's box is higher than its letters.
    const isClipped = [...range.getClientRects()].some((line) => isCut(line, node.parentElement, 0.25 * line.height));
    if (isClipped || /\p{L}…\p{L}|^…\p{L}/u.test(words)) faults.add(`"${words}" is cut off`);
  }
  for (const control of root.querySelectorAll('button, select, a')) {
    if (!isShown(control)) continue;
    const box = control.getBoundingClientRect();
    // A control may be taller than it looks.
    if (isCut(box, control.parentElement, box.height / 3))
      faults.add(`the control "${control.textContent?.trim()}" is cut off`);
    if (!(control instanceof HTMLSelectElement)) continue;
    // An option has no box of its own to measure.
    const { font, whiteSpace } = getComputedStyle(control);
    const text = control.selectedOptions[0]?.text ?? '';
    const canvas = Object.assign(document.createElement('canvas').getContext('2d') ?? {}, { font });
    const lines = whiteSpace === 'normal' ? text.split(' ') : [text];
    if (lines.some((line) => /** @type {CanvasRenderingContext2D} */ (canvas).measureText(line).width > box.width + 1))
      faults.add(`the choice "${text}" is cut off`);
  }
  return [...faults];
}

/**
 * Runs in the page: those of these parts that are missing, or that the window doesn't show whole as it is scrolled.
 * @param {string[]} selectors
 */
export function partsOutOfView(selectors) {
  const root = /** @type {ShadowRoot} */ (document.querySelector('highwater-playground')?.shadowRoot);
  const isInView = (/** @type {Element} */ part) => {
    const { left, width, top, bottom, height } = part.getBoundingClientRect();
    const isOnTopAt = (/** @type {number} */ y) => {
      const found = root.elementFromPoint(left + width / 2, y);
      return (
        found !== null && (part.contains(found) || found.contains(part) || found.closest('.st-stage')?.contains(part))
      );
    };
    return height > 0 && isOnTopAt(top + 3) && isOnTopAt(bottom - 3);
  };
  return selectors.flatMap((selector) => {
    const parts = [...root.querySelectorAll(selector)];
    return parts.length > 0 && parts.every(isInView) ? [] : `${selector} is out of view`;
  });
}
