// Scrolls the full page in the two cases where its content changes under the reader.

import type { State } from '../model/store/state';

const pageOf = ({ story, coursePage, clusterPage, lossSearch, whatIf }: State) =>
  [story?.title, coursePage, clusterPage === null, lossSearch === null, whatIf === null].join();

/**
 * Calls `draw`. Another story or page starts at its top. A caption that outgrows its reserved room pushes the header
 * up instead of the stage down, so the button under the pointer stays there. After a tap, `:hover` stays on its target.
 */
export function drawAndScroll(root: ShadowRoot, before: State, state: State, draw: () => void): void {
  const isNewCaption = before.shownRun?.caption !== state.shownRun?.caption || before.draft !== state.draft;
  const stage = isNewCaption ? root.querySelector('.full-page .board:hover:has(.st-verb)') : null;
  const top = stage?.getBoundingClientRect().top ?? 0;
  draw();
  if (before.shownRun && pageOf(before) !== pageOf(state)) root.querySelector('.full-page')?.scrollIntoView();
  else if (stage) scrollBy(0, stage.getBoundingClientRect().top - top);
}
