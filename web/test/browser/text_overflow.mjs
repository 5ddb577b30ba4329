// @ts-check
// A check of the stage's texts that works in every browser, and in figures. legibility.mjs has the thorough one.

/** Runs in the page: the texts of the first element's stage that are more than 2 px wider than their box. */
export function overflowingTexts() {
  const shapes = document.querySelector('highwater-playground')?.shadowRoot?.querySelectorAll('.st-shapes *') ?? [];
  const texts = [...shapes].filter((shape) => shape.childElementCount === 0 && shape.textContent?.trim());
  if (texts.length === 0) throw new Error('The stage has no text.');
  const range = document.createRange();
  return texts.flatMap((shape) => {
    range.selectNodeContents(shape);
    const excess = range.getBoundingClientRect().width - shape.getBoundingClientRect().width;
    return excess > 2 && shape.closest('.unseen') === null ? `"${shape.textContent}" by ${excess.toFixed(1)} px` : [];
  });
}
