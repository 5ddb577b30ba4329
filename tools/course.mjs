// @ts-check
// Reads the course for the page, which downloads it when a learner first opens it.

import { existsSync, readFileSync } from 'node:fs';

const folder = new URL('../crates/scenario/', import.meta.url);

/**
 * The chapters of `course.json`, with the text of each level.
 * @returns {import('../web/src/engine/course').Chapter[]}
 */
export function course() {
  /** @type {import('../web/src/engine/course').Chapter[]} */
  const chapters = JSON.parse(readFileSync(new URL('course.json', folder), 'utf8'));
  return chapters.map((chapter) => ({
    ...chapter,
    levels: chapter.levels.map(({ kind, name, title, why }) => {
      const text = kind === 'search' ? null : storyText(name);
      return { kind, name, title, text, asks: /^ask /m.test(text ?? ''), ...(why && { why }) };
    }),
  }));
}

/**
 * A story of the course's own, or else a shipped one, without its recorded output.
 * @param {string} name
 */
function storyText(name) {
  const own = new URL(`course/${name}.story`, folder);
  const file = existsSync(own) ? own : new URL(`stories/${name}.story`, folder);
  return readFileSync(file, 'utf8').split(/(?<=\n)---\n/)[0] ?? '';
}
