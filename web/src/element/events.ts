// Dispatches `highwater-position` and `highwater-trouble` on `host`, the custom element. `shownRun` is the run as it is
// on screen.

import type { State } from '../model/store/state';
import { pageLabels } from '../text/labels/page';
import { type Problem, problemText } from '../text/problem';
import type { Words } from '../text/words';

export function dispatchStateChanges(host: HTMLElement, before: State, { words, shownRun, problem }: State): void {
  if (shownRun !== null && shownRun.position !== before.shownRun?.position) {
    const { position, board, timeline } = shownRun;
    const caption = timeline.captions.findLast((caption) => caption.position <= position)?.id ?? null;
    const detail = { position, time: board.time - timeline.begin.time, caption };
    host.dispatchEvent(new CustomEvent('highwater-position', { detail }));
  }
  if (problem !== null && problem !== before.problem) dispatchProblem(words, host, problem);
}

export function dispatchProblem(words: Words, host: HTMLElement, problem: Problem): void {
  const { title, text } = problemText(words, problem);
  // This is for the page's author. A reader can do nothing with it.
  if (problem.kind === 'engine-did-not-load') console.warn(`${title} ${pageLabels(words).servingTheEngine}`, host);
  const detail = { kind: problem.kind, message: `${title} ${text}` };
  host.dispatchEvent(new CustomEvent('highwater-trouble', { detail }));
}
