// @ts-check
// What the search looks through in one language. The manual is English in all of them.

import { existsSync, readFileSync } from 'node:fs';
import { pathIn } from '../addresses.mjs';
import { manual, plainText } from '../manual/manual.mjs';
import { markdown } from '../markdown.mjs';
import { locales, say } from '../words.mjs';

/** @import { SearchData, SearchDocument } from './ranking' */

const SUMMARY_LENGTH = 200;

/** @param {string} text */
const shortened = (text) =>
  text.length > SUMMARY_LENGTH ? `${text.slice(0, SUMMARY_LENGTH).replace(/\s+\S*$/, '')} …` : text;

/**
 * A page's beginning and each of its chapters is found on its own.
 * @param {SearchDocument['kind']} kind
 * @param {{ path: string | null, title: string, description: string, html: string }} page
 * @returns {SearchDocument[]}
 */
function chaptersOf(kind, { path, title, description, html }) {
  return html.split(/(?=<h2 )/).map((part) => {
    const [, id, heading = '', body = part] = part.match(/^<h2 id="([^"]*)">(.*?)<\/h2>(.*)/s) ?? [];
    const text = plainText(body);
    if (id === undefined) return { kind, path: `${path}`, title, summary: description, text };
    const summary = shortened(plainText(body.match(/<p>.*?<\/p>/s)?.[0] ?? body));
    // The essay's title is long, and its words would match in every chapter.
    const prefix = kind === 'manual' ? `${title} › ` : '';
    return { kind, path: `${path}#${id}`, title: prefix + plainText(heading), summary, text };
  });
}

/** The essay without its figures. @param {string} lang */
function essayDocuments(lang) {
  const file = `site/learn/essay.${lang}.md`;
  if (!existsSync(file)) return [];
  const [, frontMatter = '', ...text] = readFileSync(file, 'utf8').split(/^\uFEFF?---\s*$/m);
  const field = (/** @type {string} */ name) => frontMatter.match(new RegExp(`^${name}: "?(.*?)"?$`, 'm'))?.[1] ?? '';
  const html = markdown.render(text.join('').replace(/^```.*?^```/gms, ''));
  const path = pathIn('/learn/', lang);
  return chaptersOf('essay', { path, title: field('title'), description: field('description'), html });
}

/**
 * @param {string} lang
 * @param {ReturnType<typeof import('../catalogue.mjs').catalogueIn>} catalogue
 * @returns {SearchData}
 */
export function searchData(lang, { stories, errors, settings }) {
  /** @type {SearchDocument[]} */
  const documents = [
    ...stories.map(({ path, question, answer, title, group, keywords, steps, isNotKafka }) => ({
      kind: /** @type {const} */ ('story'),
      path: pathIn(path, lang),
      title: question,
      summary: answer,
      keywords: `${title} ${group} ${keywords}`,
      text: steps.map(({ headline, text }) => `${headline} ${text}`).join(' '),
      isNotKafka,
    })),
    ...errors.map(({ path, name, exception, message, meaning, formerly }) => ({
      kind: /** @type {const} */ ('error'),
      path: pathIn(path, lang),
      title: name,
      names: [name, exception, formerly?.name, formerly?.exception].join(' '),
      summary: meaning,
      keywords: [message, formerly?.message].join(' '),
    })),
    ...settings.map(({ path, name, rows }) => ({
      kind: /** @type {const} */ ('setting'),
      path: pathIn(path, lang),
      title: name,
      names: name,
      summary: rows[0]?.meaning ?? '',
    })),
    ...essayDocuments(lang),
    ...manual.pages.flatMap((page) => chaptersOf('manual', page)),
  ];
  const kinds = Object.fromEntries(documents.map(({ kind }) => [kind, say(`site-kind-${kind}`, lang)]));
  return { documents, kinds, vocabulary: locales.find(({ code }) => code === lang)?.search ?? null };
}
