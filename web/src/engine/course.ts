// The course's chapters and levels, which the build generates (tools/course.mjs). The page loads this file on demand.

import generated from '../../engine/course.json';

export interface Level {
  /**
   * In the `search` level the learner chooses settings, and the engine searches for faults that lose a record under
   * them.
   */
  kind: 'story' | 'challenge' | 'search';
  /** The name must not change, because URLs and stored progress contain it. */
  name: string;
  title: string;
  /** The level's story. Null for the `search` level. */
  text: string | null;
  /** Whether the story asks the learner to predict something. */
  asks: boolean;
}

export interface Chapter {
  title: string;
  summary: string;
  levels: Level[];
}

export const chapters = generated as Chapter[];

/** The story to open for the level of this name. Null if there is no such level, or it has no story. */
export function storyOfLevel(level: string): { text: string; title: string; level: string } | null {
  const found = chapters.flatMap(({ levels }) => levels).find(({ name }) => name === level);
  return found?.text ? { text: found.text, title: found.title, level } : null;
}
