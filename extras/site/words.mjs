// @ts-check
// The site's sentences in each language. What a translation lacks is English, as in the playground.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { FluentBundle, FluentResource } from '@fluent/bundle';
import { fluentEntries } from '../../tools/translations/fluent.mjs';
import { languages, messages, readJson } from '../../tools/translations/languages.mjs';

/** @typedef {{ code: string, tag: string, name: string, search: import('./search/ranking').Vocabulary }} Locale */

/** @type {Locale[]} */
export const locales = [
  { code: 'en', tag: 'en', name: 'English', search: null },
  ...languages().map(({ code, tag, name, search }) => ({ code, tag, name, search })),
];

/** The header's words are those of the playground, and a story's settings are explained as they are there. */
const FILES = ['page/page.ftl', 'help/settings.ftl', 'site/site.ftl', 'site/answers.ftl'];

/** @param {Locale} locale */
function bundleOf({ code, tag }) {
  const transform = (/** @type {string} */ text) => text.replaceAll('\n', ' ');
  const bundle = new FluentBundle(tag, { useIsolating: false, transform });
  const english = FILES.map((file) => readFileSync(join(messages, 'en', file), 'utf8'));
  const entries = code === 'en' ? [] : fluentEntries(messages, code).filter(({ file }) => FILES.includes(file));
  const translated = entries.map((entry) => ('translation' in entry ? entry.translation : ''));
  bundle.addResource(new FluentResource([...english, ...translated].join('\n')), { allowOverrides: true });
  return bundle;
}

const bundles = new Map(locales.map((locale) => [locale.code, bundleOf(locale)]));

/** @param {string} id */
export const hasMessage = (id) => bundles.get('en')?.hasMessage(id) === true;

/**
 * @param {string} id That of a message, or `message.attribute`.
 * @param {string} code
 * @param {Record<string, string | number>} [args]
 */
export function say(id, code, args = {}) {
  const bundle = bundles.get(code);
  const [name = '', attribute] = id.split('.');
  const message = bundle?.getMessage(name);
  const pattern = attribute === undefined ? message?.value : message?.attributes[attribute];
  if (!bundle || !pattern) throw new Error(`messages/en/site has no message ${id}`);
  return bundle.formatPattern(pattern, args);
}

/**
 * Returns the function that looks an English text up in a language's `stories.json`, or in another such file.
 * @param {string} code
 * @returns {(context: string, english: string) => string}
 */
export function dictionary(code, file = 'stories.json') {
  const translations = readJson(join(messages, code, file));
  return (context, english) => translations[context]?.[english] ?? english;
}
