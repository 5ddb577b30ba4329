// On a phone a challenge's controls stick to the bottom of the screen, and grow upwards when they get a verdict.

const GAP_PX = 4;

/** Scrolls until the controls cover no broker's row, but not so far that the first row leaves the screen. */
export function uncoverBrokers(root: ShadowRoot): void {
  const controls = root.querySelector('.lesson .turn');
  const rows = [...root.querySelectorAll('.st-row')].map((row) => row.getBoundingClientRect());
  if (controls === null || rows.length === 0 || getComputedStyle(controls).position !== 'sticky') return;
  const covered = Math.max(...rows.map(({ bottom }) => bottom)) + GAP_PX - controls.getBoundingClientRect().top;
  const spare = Math.min(...rows.map(({ top }) => top));
  if (covered > 0) scrollBy(0, Math.max(0, Math.min(covered, spare)));
}
