// The content of a link: inputs, never state. Opening it replays the story and the user's actions up to the same moment.

import type { Timeline } from '../engine/timeline';
import type { StoryError } from '../engine/view';
import type { ProblemText } from '../text/problem';
import type { StoryHead } from './branch';
import type { Entity } from './entity';
import type { Pace } from './pacing';

/** A shipped story with its hash, or a story's text. */
export type LinkedStory = { name: string; hash: string } | { text: string };

/** A moment: µs since the story's begin, and which of the positions that share it. */
export interface LinkedPlace {
  time: number;
  /** How many later positions have the same time. */
  back: number;
  /** The caption that begins or stops here. It locates the moment if another engine version has different timing. */
  caption: string | null;
}

export interface LinkContent {
  /** Version of the engine that made it. */
  engine: string;
  /** Outcome digest at the moment: 16 hex digits. */
  outcome: string;
  story: LinkedStory;
  /** The user's actions, as `Session.byHand` writes them. */
  byHand: string;
  at: LinkedPlace;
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
  head: StoryHead;
  text: string;
  /** The engine version and the story are the same as when the link was made, so only the outcome is left to check. */
  isUnchanged: boolean;
  /** The notice to show for the actual outcome, if any. */
  noticeForOutcome: (outcome: string) => ProblemText | null;
  /** The message for a story that the engine refuses, or that needs more work than a link may take. */
  noticeForError: (mistake: StoryError) => ProblemText;
}

/** Where a link points in a run. With another engine version timing may differ, so its caption is preferred. */
export function placeOf(
  { at, engine }: LinkContent,
  { begin, captions }: Timeline,
  version: string,
): { position: number | null; time: number } {
  const caption = engine === version ? undefined : captions.find(({ id }) => id === at.caption);
  return caption === undefined ? { position: null, time: begin.time + at.time } : caption;
}
