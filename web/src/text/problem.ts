// Error messages and notices: what went wrong, and what the user can do.

import { pageLabels } from './labels/page';
import { nearestNames } from './nearest_names';
import { withThousandsSeparators } from './quantity';
import type { Words } from './words';

export type Problem =
  | { kind: 'no-webassembly' }
  | { kind: 'engine-did-not-load'; detail: string }
  /** With `isLevel`, the names are those of the course's levels. */
  | { kind: 'story-unknown'; name: string; names: readonly string[]; isLevel?: true }
  /** With `isTransient`, the story could not be downloaded, which another try may mend. */
  | { kind: 'story-broken'; message: string; isTransient?: boolean }
  | { kind: 'opening-stopped' }
  /** The engine panicked at step `position`, and the run was replayed up to step `rebuilt`. */
  | { kind: 'engine-stopped'; position: number; rebuilt: number }
  | { kind: 'engine-stopped-for-good' }
  /**
   * A bad link, or a script that failed to load. The text comes with it, because the texts about links load on demand.
   */
  | { kind: 'link'; text: ProblemText };

export interface ProblemText {
  title: string;
  text: string;
  /** The recovery action that is offered as a button. */
  recovery: 'try-again' | 'reload' | 'first-story' | 'start-again' | 'play-anyway' | 'skip' | null;
  /** Set for a notice that is not an error. */
  isNotice?: boolean;
  /** The corrections of the model that may be the cause. */
  corrections?: Correction[];
}

/** A row of CHANGELOG.md, in English: the runs that it affects, and what has changed. Code is in backticks. */
export interface Correction {
  runs: string;
  text: string;
}

/** A frame of playback has thrown an error that is not a panic of the engine. */
export const playbackFailed = (words: Words): Problem => ({
  kind: 'link',
  text: { ...pageLabels(words).playbackFailed, recovery: 'skip' },
});

/** A part of the page that is downloaded when it is needed. */
export type LazyPart = keyof ReturnType<typeof pageLabels>['parts'];

export const partLoading = (words: Words, part: LazyPart): string =>
  pageLabels(words).partLoading({ part: pageLabels(words).parts[part] });

/**
 * The problem that a part's script failed to load. Its kind is `link`, because embedding pages rely on that name in
 * error events.
 */
export const partMissing = (words: Words, part: LazyPart): Problem => ({
  kind: 'link',
  text: { ...pageLabels(words).partMissing({ part: pageLabels(words).parts[part] }), recovery: 'try-again' },
});

/** Asks for a reload because of `problem`, or without one because the server has another build. */
export function reloadNotice(words: Words, keepsWork: boolean, problem?: Problem): Problem {
  const { title, text } = pageLabels(words).upgraded({ keepsWork });
  const cause = problem ? problemText(words, problem).title : title;
  return { kind: 'link', text: { title: cause, text, recovery: 'reload', isNotice: !problem } };
}

export const isFailedDownload = (words: Words, problem: Problem): boolean =>
  problem.kind === 'story-broken' ? problem.isTransient === true : problemText(words, problem).recovery === 'try-again';

export function problemText(words: Words, problem: Problem): ProblemText {
  const labels = pageLabels(words);
  switch (problem.kind) {
    case 'link':
      return problem.text;
    case 'no-webassembly':
      return { ...labels.noWebAssembly, recovery: null };
    case 'engine-did-not-load':
      return { ...labels.engineDidNotLoad(problem), recovery: 'try-again' };
    case 'story-unknown': {
      const { name, isLevel } = problem;
      const names = nearestNames(name, problem.names);
      return { ...(isLevel ? labels.levelUnknown : labels.storyUnknown)({ name, names }), recovery: 'first-story' };
    }
    case 'story-broken':
      return { title: labels.storyBroken, text: problem.message, recovery: 'first-story' };
    case 'opening-stopped':
      return { ...labels.openingStopped, recovery: 'start-again', isNotice: true };
    case 'engine-stopped': {
      const position = withThousandsSeparators(problem.position);
      const rebuilt = withThousandsSeparators(problem.rebuilt);
      return { ...labels.engineStopped({ position, rebuilt }), recovery: null };
    }
    case 'engine-stopped-for-good':
      return { ...labels.engineStoppedForGood, recovery: 'start-again' };
  }
}
