// Translates the texts that reach the page in English: reels, story cards, the course, the captions of shipped stories
// and the engine's lists. Stories run in English, so that links and highlights are the same in every language. A
// caption is translated only if its id, headline and text match a shipped one, so users' own text is left alone.

import type { Engine, Session } from '../engine/engine';
import type { ReelFiles } from '../engine/reel_files';
import type { Ask, Caption, Challenge, TimelinePart } from '../engine/view';
import { type Dictionary, language } from './language.ts';

/**
 * The fields to translate: in the engine's lists of commands, settings and rules, in prediction questions, and in
 * challenges.
 */
const LISTING_FIELDS = ['label', 'summary', 'help', 'meaning', 'says', 'without'];
const QUESTION_FIELDS = ['question', 'text', 'explanation'];
const CHALLENGE_FIELDS = ['title', 'text', 'goals', 'label', 'hints', 'closing'];
const TITLE_FIELDS = ['title', 'summary', 'group', 'keep'];

/**
 * The dictionary key of a text: a hash (FNV-1a), so that dictionaries need not hold the English. `scope` is what the
 * text is part of: a caption's id, a question, a challenge's title, or '' for any other text.
 */
export function dictionaryKey(scope: string, english: string): string {
  let hash = 0x811c9dc5;
  for (const letter of `${scope}\n${english}`) hash = Math.imul(hash ^ letter.charCodeAt(0), 0x01000193);
  return (hash >>> 0).toString(36) + english.length.toString(36);
}

/** A text in the current language, or unchanged if that has no translation of it. */
export function translated(english: string, scope = ''): string {
  return language?.dictionary[dictionaryKey(scope, english)] ?? english;
}

/** A copy of the stories' listings or of the course's chapters, with titles and summaries in the current language. */
export const withTranslatedTitles = <T>(value: T): T => withTranslatedFields(value, TITLE_FIELDS, '');

/** A translated caption keeps its original in `english`. */
type CaptionText = Pick<Caption, 'headline' | 'text'> & { english?: string };

export function translatedCaption(caption: Caption, dictionary: Dictionary): Caption & CaptionText {
  const [headline, text] = [caption.headline, caption.text].map(
    (english) => english && dictionary[dictionaryKey(caption.id, english)],
  );
  if (headline === undefined || text === undefined) return caption;
  return { ...caption, headline, text, english: englishTextOf(caption) };
}

/** A caption's original English text. The page looks for record names in it, and computes the reading time from it. */
export function englishTextOf(caption: CaptionText | null): string {
  return caption?.english ?? `${caption?.headline} ${caption?.text}`;
}

/**
 * Wraps `files` so that a fetched file is translated into the language `code`. A file without a dictionary counts as
 * missing.
 */
export function withTranslatedFiles(files: ReelFiles, code: string): ReelFiles {
  return {
    ...files,
    async fetch(file) {
      const [text, dictionary] = await Promise.all([files.fetch(file), files.fetch(dictionaryFile(file, code))]);
      return text === null || dictionary === null ? null : translatedJson(text, JSON.parse(dictionary));
    },
  };
}

/** The name of a file's dictionary: `free_play_reel.es` for `free_play.reel`. */
export const dictionaryFile = (file: string, code: string): string => `${file.replace('.', '_')}.${code}`;

export function translatedJson(text: string, dictionary: Dictionary): string {
  return JSON.stringify(JSON.parse(text), (name, value) => {
    if (name === 'captions') return (value as Caption[]).map((caption) => translatedCaption(caption, dictionary));
    return typeof value === 'string' ? (dictionary[dictionaryKey('', value)] ?? value) : value;
  });
}

const patchedPrototypes = new WeakSet<object>();

/** Wraps the engine so that its texts are in the language that is current at each call. */
export function translatedEngine(engine: Engine): Engine {
  // A session is the engine's object for one run. Several methods create sessions, so their common prototype is
  // patched.
  const { prototype } = (engine as Engine & { Session: { prototype: Session } }).Session;
  if (!patchedPrototypes.has(prototype)) {
    patchedPrototypes.add(prototype);
    translateResult<TimelinePart>(prototype, 'timeline', (part) => ({
      ...part,
      captions: part.captions.map((caption) => translatedCaption(caption, language?.dictionary ?? {})),
    }));
    translateResult<Ask[]>(prototype, 'predictionQuestions', (predictions) =>
      predictions.map((prediction) => withTranslatedFields(prediction, QUESTION_FIELDS, prediction.question)),
    );
    translateResult<object>(prototype, 'menu', (menu) => withTranslatedFields(menu, LISTING_FIELDS, ''));
    translateResult<Challenge | null>(prototype, 'challenge', (challenge) =>
      challenge ? withTranslatedFields(challenge, CHALLENGE_FIELDS, challenge.title) : challenge,
    );
  }
  const wrapped = { ...engine };
  for (const list of ['commands', 'configs', 'rules', 'eventRules'] as const)
    translateResult(wrapped, list, (listings) => withTranslatedFields(listings, LISTING_FIELDS, ''));
  return wrapped;
}

/** Replaces a method by one that passes the result through `translate`. */
function translateResult<Result>(owner: object, method: string, translate: (result: Result) => Result): void {
  const original = Reflect.get(owner, method);
  Reflect.set(owner, method, function (this: unknown, ...args: unknown[]) {
    return translate(original.apply(this, args));
  });
}

function withTranslatedFields<T>(value: T, fields: readonly string[], scope: string): T {
  if (language === null) return value;
  return JSON.parse(JSON.stringify(value), (name, field) => {
    if (!fields.includes(name) || field === null) return field;
    return Array.isArray(field) ? field.map((text) => translated(text, scope)) : translated(field, scope);
  });
}
