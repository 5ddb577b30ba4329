// @ts-check
// The course's chapters and levels, for the outline beside the essay.

import { course } from '../../../tools/build/course.mjs';
import { dictionary } from '../words.mjs';

/** @param {string} lang */
export function courseIn(lang) {
  const translated = dictionary(lang, 'course.json');
  return course().map(({ title, levels }) => ({
    title: translated('chapters', title),
    levels: levels.map(({ name, title }) => ({ name, title: translated('chapters', title) })),
  }));
}
