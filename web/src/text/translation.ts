// Translates the texts that reach the page in English: reels, story cards, the course, questions and challenges.
// Stories run in English, so that links and highlights are the same in every language. Captions stay
// English until they are shown; see `Words.caption`.

import type { ReelFiles } from '../engine/reel_files';
import { dictionaryFile } from './dictionary';
import type { Words } from './words';

const TITLE_FIELDS = ['title', 'summary', 'group', 'keep'];

/** A copy of the stories' listings or of the course's chapters, with translated titles and summaries. */
export const withTranslatedTitles = <T>(words: Words, value: T): T =>
  withTranslatedFields(words, value, TITLE_FIELDS, '');

/** Wraps `files` so that a fetched file is translated. A file without a dictionary counts as missing. */
export function withTranslatedFiles(words: Words, files: ReelFiles): ReelFiles {
  if (words.language === null) return files;
  return {
    ...files,
    async fetch(file) {
      const [text, dictionary] = await Promise.all([files.fetch(file), files.fetch(dictionaryFile(file, words.code))]);
      if (text === null || dictionary === null) return null;
      words.addTranslations(JSON.parse(dictionary));
      return translatedJson(words, text);
    },
  };
}

/** Translates each string of a file, except in captions. */
function translatedJson(words: Words, json: string): string {
  return JSON.stringify(JSON.parse(json), function (this: object, _, value) {
    const isInCaption = 'id' in this && 'headline' in this;
    return typeof value === 'string' && !isInCaption ? words.translated(value) : value;
  });
}

/** A copy in which the fields with these names are translated, at any depth. `dictionaryKey` explains `scope`. */
export function withTranslatedFields<T>(words: Words, value: T, fields: readonly string[], scope: string): T {
  if (words.language === null) return value;
  return JSON.parse(JSON.stringify(value), (name, field) => {
    if (!fields.includes(name) || field === null) return field;
    return Array.isArray(field) ? field.map((text) => words.translated(text, scope)) : words.translated(field, scope);
  });
}
