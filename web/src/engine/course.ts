// The course, as the build wrote it (tools/course.mjs). The page loads this file on demand.

import written from '../../engine/course.json';

export interface Level {
  kind: 'story' | 'challenge' | 'search';
  /** Stable: addresses and stored progress use it. */
  name: string;
  title: string;
  /** Null for the level that the search for a loss judges. */
  text: string | null;
  /** Whether the story asks the learner to predict something. */
  asks: boolean;
}

export interface Chapter {
  name: string;
  title: string;
  summary: string;
  levels: Level[];
}

export const chapters = written as Chapter[];

/** What to open for a level. Null if there is no such level, or it is no story. */
export function storyOfLevel(level: string): { text: string; title: string; level: string } | null {
  const found = chapters.flatMap(({ levels }) => levels).find(({ name }) => name === level);
  return found?.text ? { text: found.text, title: found.title, level } : null;
}
