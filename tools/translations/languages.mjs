// Reads the folders of `messages` and compares each with the English.

import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { root, Stop } from '../run/command.mjs';
import { readText } from '../run/read_text.mjs';

export const messages = join(root, 'messages');

export function readJson(file) {
  try {
    return existsSync(file) ? JSON.parse(readText(file)) : {};
  } catch (error) {
    throw new Stop(`${file}: ${error.message}`);
  }
}

/** The `language.json` of each translation, with the name of its folder as `code`. */
export function languages() {
  const codes = readdirSync(messages).filter((code) => existsSync(join(messages, code, 'language.json')));
  return codes.map((code) => ({
    terms: {},
    search: { fillerWords: '', synonyms: [] },
    ...readJson(join(messages, code, 'language.json')),
    code,
  }));
}

/**
 * Pairs English texts with a JSON file of translations, which is keyed by context and then by the English. An entry's
 * `state` is `current` (only then it has a `translation`), `missing`, `broken` (with a `problem`), or `unused`: the
 * English has changed or is gone.
 */
export function entriesOf(file, texts, translations) {
  const unique = new Map(texts.map((text) => [JSON.stringify([text.context, text.english, text.scope]), text]));
  const entries = [...unique.values()].map((text) => {
    const translation = translations[text.context]?.[text.english];
    if (typeof translation !== 'string') return { ...text, file, state: 'missing' };
    const expected = placeholders(text.english);
    const found = placeholders(translation);
    if (found === expected) return { ...text, file, translation, state: 'current' };
    return { ...text, file, state: 'broken', problem: `it has the placeholders ${found}; expected ${expected}` };
  });
  const used = new Set(texts.map(({ context, english }) => `${context}\n${english}`));
  const unused = Object.entries(translations).flatMap(([context, byEnglish]) =>
    Object.keys(byEnglish)
      .filter((english) => !used.has(`${context}\n${english}`))
      .map((english) => ({ file, context, english, state: 'unused' })),
  );
  return [...entries, ...unused];
}

function placeholders(text) {
  return [...new Set(text.match(/\{\w+\}/g))].sort().join(' ') || '(none)';
}
