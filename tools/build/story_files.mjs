// @ts-check
// Reads the stories and the course of crates/scenario with the engine's parser, so the engine must have been built.

import { readFileSync } from 'node:fs';
import * as glue from '../../web/engine/glue.js';
import { Stop } from '../run/command.mjs';

/** @import { Chapter, Level } from '../../web/src/engine/course' */
/** @typedef {{ name: string, title: string }} Entry */

glue.initSync({ module: readFileSync(new URL('../../web/engine/engine_bg.wasm', import.meta.url)) });

/** @param {string} path */
const read = (path) => readFileSync(new URL(`../../crates/scenario/${path}`, import.meta.url), 'utf8');

/**
 * @param {string} path
 * @param {string} [setUp] The lines to put before a file that is only a part of a story.
 */
export function outlineOf(path, setUp = '') {
  try {
    return glue.storyOutline(setUp + read(path));
  } catch (error) {
    throw new Stop(`crates/scenario/${path}: ${/** @type {Error} */ (error).message}`);
  }
}

/** The entries of `stories.json`, each with its group and the outline of its file. */
export function storyFiles() {
  /** @type {{ group: string, lacksRule?: boolean, stories: Entry[] }[]} */
  const groups = JSON.parse(read('stories.json'));
  return groups.flatMap(({ group, lacksRule = false, stories }) =>
    stories.map((entry) => ({ ...entry, group, lacksRule, ...outlineOf(`stories/${entry.name}.story`) })),
  );
}

/** The chapters of `course.json`. Each level that has a story has its outline. */
export function courseFiles() {
  /** @type {(Omit<Chapter, 'levels'> & { levels: (Omit<Level, 'text' | 'asks'> & { ideas: number[] })[] })[]} */
  const chapters = JSON.parse(read('course.json'));
  return chapters.map((chapter) => ({
    ...chapter,
    levels: chapter.levels.map((level) => ({
      ...level,
      outline: level.kind === 'search' ? null : outlineOf(`course/${level.name}.story`),
    })),
  }));
}
