// The files that the page loads for a translation: three scripts that hold only texts, and a dictionary for each reel.

import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { gzip } from 'pako';
import { dictionaryFile, dictionaryKey } from '../../web/src/text/dictionary.ts';
import { createFormatter } from '../../web/src/text/formatter.ts';
import { course } from '../build/course.mjs';
import { messagesOfReel } from '../build/reels/reels.mjs';
import { shippedStories } from '../build/shipped_stories.mjs';
import { root } from '../run/command.mjs';
import * as english from './english.mjs';
import { fluentEntries } from './fluent.mjs';
import { compiledFile, labelFiles } from './label_modules.mjs';
import { entriesOf, messages, readJson } from './languages.mjs';

/** All that is current in a language's folder. A Fluent message that it lacks is there in English. */
export function translationOf(language) {
  const file = (name) => readJson(join(messages, language.code, `${name}.json`));
  const current = (name, texts) => entriesOf(name, texts, file(name)).filter(({ state }) => state === 'current');
  const stories = [...current('stories', english.stories()), ...current('course', english.course())].map((entry) =>
    // People also search by the English names of things.
    entry.context.endsWith(' keywords') ? { ...entry, translation: `${entry.translation} ${entry.english}` } : entry,
  );
  const fluent = new Map();
  const entries = fluentEntries(messages, language.code);
  for (const { file, english, translation } of entries) {
    // Not every language has the plural category `one`.
    const source = translation ?? english?.replaceAll('[one]', '[1]') ?? '';
    fluent.set(file, `${fluent.get(file) ?? ''}${source}\n`);
  }
  const sentences = [...fluent].flatMap(([file, source]) => (file.includes('/') ? [] : source)).join('');
  return { language, stories, help: helpOf(entries), fluent, sentences };
}

/** The engine gives its help in English, so the page looks it up by id and English, like a caption. */
function helpOf(entries) {
  const translated = entries.filter(({ file, translation }) => file.startsWith('help/') && translation !== undefined);
  const inEnglish = createFormatter(translated.map(({ english }) => english));
  const inTranslation = createFormatter(translated.map(({ translation }) => translation));
  return translated.map(({ context: id }) => ({
    scope: id,
    english: inEnglish({ id }),
    translation: inTranslation({ id }),
  }));
}

/**
 * The code of a language's scripts, by what they are for. `idOf` gives the module id of one of them. The type
 * `Language` in web/src/text/language.ts describes their exports.
 */
export function languageScripts({ language, stories, help, fluent, sentences }, idOf) {
  const { code, tag, terms, search } = language;
  const first = labelsOfFirstPicture();
  const labels = (areFirst) => {
    const files = [...labelFiles()].filter(([name]) => first.has(name) === areFirst);
    return `{ ${files.map(([name, path]) => `'${name}': ${compiledFile(path, fluent.get(path))}`).join(', ')} }`;
  };
  const textsOf = (value) => {
    const strings = stringsIn(JSON.stringify(value));
    return stories.filter(({ english }) => strings.has(english));
  };
  const captions = stories.filter(({ scope }) => scope !== '');
  const listings = textsOf(shippedStories().map(({ listing }) => listing));
  const data = { code, tag, terms, search };
  return {
    first: `export default {
      ...${JSON.stringify(data)},
      labels: ${labels(true)},
      loadOtherLabels: () => import('${idOf('labels')}'),
      loadSentences: () => import('${idOf('messages')}'),
    };`,
    labels: `export const labels = ${labels(false)};
      ${exportsOf({ dictionary: dictionaryOf(textsOf(course())) })}`,
    messages: exportsOf({ sentences, dictionary: dictionaryOf([...captions, ...listings, ...help]) }),
  };
}

/** A module that exports each property of `values`. */
export function exportsOf(values) {
  const statements = Object.entries(values).map(([name, value]) => `export const ${name} = ${JSON.stringify(value)};`);
  return statements.join('\n');
}

/** The names of the files of labels that the main script imports, directly or not. */
function labelsOfFirstPicture() {
  const files = new Set([join(root, 'web/src/element/mounted.ts')]);
  for (const file of files) {
    for (const [, path] of readFileSync(file, 'utf8').matchAll(/^(?:import|export) (?!type )[^;']*'(\.[^']*)';/gm)) {
      const imported = `${join(dirname(file), path.replace(/\.ts$/, ''))}.ts`;
      if (existsSync(imported)) files.add(imported);
    }
  }
  const modules = [...files].filter((file) => basename(dirname(file)) === 'labels');
  return new Set(modules.map((file) => basename(file, '.ts')));
}

function dictionaryOf(entries) {
  return Object.fromEntries(
    entries.map(({ scope = '', english, translation }) => [dictionaryKey(scope, english), translation]),
  );
}

function stringsIn(json) {
  const strings = new Set();
  JSON.parse(json, (_, value) => {
    if (typeof value === 'string') strings.add(value);
    return value;
  });
  return strings;
}

/**
 * Reels and story cards are recorded once, in English. Each gets a small file with the translations of its texts.
 * `reels` and the result are pairs of file name and content.
 */
export function dictionariesOfReels({ language, stories, sentences }, reels) {
  const format = createFormatter([sentences], language.tag);
  return reels.map(([file, packed]) => {
    const strings = stringsIn(gunzipSync(packed));
    const isInFile = ({ english }) => strings.has(english);
    const said = messagesOfReel(file)
      .map(([english, message]) => ({ english, message }))
      .filter(isInFile);
    const dictionary = dictionaryOf([
      ...stories.filter(isInFile),
      ...said.map(({ english, message }) => ({ english, translation: format(message) })),
    ]);
    return [dictionaryFile(file, language.code), gzip(JSON.stringify(dictionary))];
  });
}
