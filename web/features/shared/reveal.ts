// Scrolls the full page towards a part of the dock, where that stands below the stage.

/** Scrolls down by the `hiddenPx` of `part`, but no further than the first broker stays in view below the headline. */
export function revealBelowBrokers(part: Element, hiddenPx: number): void {
  const page = part.closest('.full-page');
  if (page === null) return;
  const firstRowTop = page.querySelector('.board [data-broker]')?.getBoundingClientRect().top ?? Infinity;
  // A phone keeps only the headline at the window's top. Its caption has no box, and so no height.
  const keptPx = page.querySelector('.caption')?.clientHeight || page.querySelector('#headline')?.clientHeight || 0;
  scrollBy(0, Math.max(0, Math.min(hiddenPx, firstRowTop - keptPx)));
}
