// Error messages and notices: what went wrong, and what the user can do.

import { withThousandsSeparators } from './quantity';

export type Problem =
  | { kind: 'no-webassembly' }
  | { kind: 'engine-did-not-load'; detail: string }
  | { kind: 'story-unknown'; name: string; names: readonly string[] }
  | { kind: 'story-broken'; message: string }
  | { kind: 'opening-stopped' }
  /** The engine panicked at step `position`, and the run was replayed up to step `rebuilt`. */
  | { kind: 'engine-stopped'; position: number; rebuilt: number }
  | { kind: 'engine-stopped-for-good' }
  /**
   * A bad link, or a script that failed to load. The text comes with it, because the texts about links load on demand.
   */
  | { kind: 'link'; words: ProblemText };

export interface ProblemText {
  title: string;
  text: string;
  /** The recovery action that is offered as a button. */
  recovery: 'try-again' | 'first-story' | 'start-again' | 'play-anyway' | null;
  /** Set for a notice that is not an error. */
  isNotice?: boolean;
}

/** The parts of the page that are downloaded when they are needed. */
const partNames = {
  story: 'the story',
  link: 'the link reader',
  editor: 'the editor',
  share: 'the Share dialog',
  finder: 'the story finder',
  course: 'the course',
  metrics: 'the metric charts',
  loss: 'the search for a lost record',
  cluster: 'Your cluster',
  planner: 'the planner',
  console: 'the console',
  comparison: 'the comparison',
  internals: 'the layer of internals',
  overview: 'the overview of partitions',
  extension: 'the picture of controllers, groups and transactions',
  resources: 'the picture of racks, bandwidth and disks',
  panel: 'this panel',
} as const;

export type LazyPart = keyof typeof partNames;

export const partLoading = (part: LazyPart): string => `Loading ${partNames[part]} …`;

/**
 * The problem that a part's script failed to load. Its kind is `link`, because embedding pages rely on that name in
 * error events.
 */
export const partMissing = (part: LazyPart): Problem => ({
  kind: 'link',
  words: {
    title: 'A part of this page could not be loaded.',
    text: `Missing: ${partNames[part]}. Your work is kept. Check the connection and try again.`,
    recovery: 'try-again',
  },
});

/** Shown in place of a panel that failed to load. */
export const panelMissing =
  'This part of the page could not be loaded. Your work is kept, and the page retries every few seconds.';

export function problemText(problem: Problem): ProblemText {
  switch (problem.kind) {
    case 'link':
      return problem.words;
    case 'no-webassembly':
      return {
        title: 'This browser does not run WebAssembly.',
        text: "The cluster is simulated by a WebAssembly module. Any recent browser runs it, unless its settings or this page's content security policy forbid it: the policy needs 'wasm-unsafe-eval'.",
        recovery: null,
      };
    case 'engine-did-not-load':
      return {
        title: 'The engine could not be loaded.',
        text: `Cause: ${problem.detail}. Check the connection and try again. If this is your page: serve highwater-playground.wasm and the other files beside the script, or with a bundler import 'highwater-playground/inline'.`,
        recovery: 'try-again',
      };
    case 'story-unknown':
      return {
        title: `There is no story called ${problem.name}.`,
        text: `Available stories: ${problem.names.join(', ')}.`,
        recovery: 'first-story',
      };
    case 'story-broken':
      return {
        title: 'This story cannot be played.',
        text: problem.message,
        recovery: 'first-story',
      };
    case 'opening-stopped':
      return {
        title: 'Stopped before the run was computed.',
        text: 'A long story takes a few seconds.',
        recovery: 'start-again',
        isNotice: true,
      };
    case 'engine-stopped':
      return {
        title: `The engine stopped on an internal error at step ${withThousandsSeparators(problem.position)}.`,
        text: `Your run was rebuilt up to step ${withThousandsSeparators(problem.rebuilt)}, with what you did before.`,
        recovery: null,
      };
    case 'engine-stopped-for-good':
      return {
        title: 'The engine stopped on an internal error, and your run could not be rebuilt.',
        text: 'The story itself can be played from its start.',
        recovery: 'start-again',
      };
  }
}

export const recoveryLabels = {
  'try-again': 'Try again',
  'first-story': 'Play the first story',
  'start-again': 'Start again',
  'play-anyway': 'Play it anyway',
} as const;

/** Texts beside a link that the user can copy. */
export const copyLinkWords = {
  reproducesPanic: 'This link reproduces it:',
  copy: 'Copy link',
  copied: 'Copied.',
  notCopied: 'The link is selected. Copy it with the keyboard.',
} as const;
