// The content of a link: inputs, never state. Opening it replays the story and the user's acts up to the same moment.

import type { StoryError } from '../engine/view';
import type { ProblemText } from '../text/problem';
import type { StoryHead } from './branch';
import type { Entity } from './entity';
import type { Pace } from './pacing';

export interface LinkContent {
  /** Version of the engine that made it. */
  engine: string;
  /** Outcome digest at the moment: 16 hex digits. */
  outcome: string;
  /** A shipped story with its hash, or a story's text. */
  story: { name: string; hash: string } | { text: string };
  /** The user's acts, as `Session.userActsText` writes them. */
  byHand: string;
  /**
   * The moment: `time` in µs since the story's begin, and `back` positions before the last one that has this time. `caption` begins
   * or stops there; it locates the moment if another engine version has different timing.
   */
  at: { time: number; back: number; caption: string | null };
  /** From here to `diskLayer`: the view, as in the page's `State`. A null pace keeps the reader's own. */
  selected: Entity | null;
  openPartition: string | null;
  pace: Pace | null;
  idleMessages: boolean;
  diskLayer: boolean;
  /** A change to compare the run with, and the place in both runs (µs). */
  whatIf?: { change: string; time: number };
}

/** A link whose story was found. */
export interface OpenedLink {
  content: LinkContent;
  /** The story's name and title, and its text. */
  head: StoryHead;
  text: string;
  /** The engine version and the story are the same as when the link was made, so only the outcome is left to check. */
  isUnchanged: boolean;
  /** The notice to show for the actual outcome, if any. */
  noticeForOutcome: (outcome: string) => ProblemText | null;
  /** The message for a story that the engine refuses, or that needs more work than a link may take. */
  noticeForError: (error: StoryError) => ProblemText;
}
