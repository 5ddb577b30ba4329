// What a person sees of the playground, read from the browser's layout.

/** Runs in the page: every text that is drawn within the window, with its size. */
export function visibleTexts(within) {
  const walker = document.createTreeWalker(within, NodeFilter.SHOW_TEXT);
  const texts = [];
  while (walker.nextNode()) {
    const { data, parentElement: parent } = walker.currentNode;
    if (data.trim() === '' || parent.closest('.unseen') || !parent.checkVisibility({ visibilityProperty: true }))
      continue;
    const { top, bottom } = parent.getBoundingClientRect();
    if (bottom > 0 && top < innerHeight)
      texts.push({ words: data.trim(), size: Number.parseFloat(getComputedStyle(parent).fontSize) });
  }
  return texts;
}

/** Whether there is something, and all of it can be seen without scrolling. */
export function isInViewport(locator) {
  return locator.evaluateAll(
    (all) =>
      all.length > 0 &&
      all.every((element) => {
        const box = element.getBoundingClientRect();
        const view = (element.closest('.main') ?? element).getBoundingClientRect();
        const bar = element.closest('.main')?.parentElement?.querySelector('.time-bar')?.getBoundingClientRect();
        const end = Math.min(innerHeight, view.bottom, bar?.height ? bar.top : innerHeight);
        const isAcross = box.width > 0 && box.left >= 0 && box.right <= innerWidth;
        return isAcross && box.top >= Math.max(0, view.top) - 1 && box.bottom <= end + 1;
      }),
  );
}

/** Scrolls the page so that the first of these is at the top of the window, or as near to it as it gets. */
export const scrollToTop = (locator) => locator.first().evaluate((element) => element.scrollIntoView());

export const collisions = (page) => page.locator('.st-stage').evaluate(collisionsOn);

/** Runs in the page: labels and records of the stage that cover each other or leave it. */
export function collisionsOn(stage) {
  // Every shape with a text, and the slots. A tilted record's box is larger than the record.
  const parts = ':is(.align-start, .align-middle):not(.st-mover, [style*="rotate"]), .st-fetch, .st-next, .st-sender';
  const boxes = [...stage.querySelectorAll(parts)].map((part) => [
    part.textContent.trim() || part.classList[0],
    part.getBoundingClientRect(),
  ]);
  const whole = stage.getBoundingClientRect();
  const cover = (a, b) =>
    Math.min(a.right, b.right) - Math.max(a.left, b.left) > 2 &&
    Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 3;
  return boxes.flatMap(([words, box], index) => [
    ...(box.left < whole.left - 1 || box.right > whole.right + 1 ? [`"${words}" is outside`] : []),
    ...boxes
      .slice(index + 1)
      .filter(([, other]) => cover(box, other))
      .map(([other]) => `"${words}" covers "${other}"`),
  ]);
}

export const rowOf = (page, broker) => page.locator(`.st-row[data-broker="${broker}"]`);

export const recordOn = (page, broker, offset) =>
  rowOf(page, broker).getByRole('button', { name: new RegExp(`^Offset ${offset},`) });

export const headline = (page, name) => page.getByRole('heading', { level: 2, name });

/** The card of the producer or consumer, if it has these words. Those of a record follow its name at once. */
/** A card wraps its lines, so a space in `words` also matches a line break. */
export function cardWith(page, kind, words) {
  const hasText = words instanceof RegExp ? new RegExp(words.source.replaceAll(' ', '\\s'), words.flags) : words;
  return page.locator(`.st-client[data-kind="${kind}"]`, { hasText });
}
