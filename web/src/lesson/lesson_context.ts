// What a challenge and a story's questions need from the Learn feature.

import type { LevelProgress } from '../model/progress';
import type { Store } from '../model/store';

/** What the learner has done in one story, apart from the run. It outlives a reload. */
export interface Notes {
  /** How many hints have been shown. */
  hints: number;
  /** By the id of a question: the index of the chosen answer. */
  answers: Record<string, number>;
}

export interface LessonContext {
  store: Store;
  notes(): Notes;
  /** Saves a change of the notes, and draws again. */
  note(change: Partial<Notes>): void;
  /** The stored progress in this level. Null outside the course. */
  progress(): LevelProgress | null;
  record(change: Partial<LevelProgress>): void;
  /** Dispatches an event on the element. */
  dispatch(name: string, detail: object): void;
  /** A function that goes to the next level. Null outside the course. */
  nextLevel(): (() => void) | null;
}
