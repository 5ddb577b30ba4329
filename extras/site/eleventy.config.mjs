// @ts-check
// The site's pages. tools/build/site/build.mjs runs Eleventy with this file, from the top of the repository.

import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { pathIn, topFrom, withLinksFrom } from './addresses.mjs';
import { cards, content, options, readBuilt } from './built.mjs';
import { catalogueIn } from './catalogue.mjs';
import { codeHtml } from './code.mjs';
import { figureHtml, preparedFigure } from './figures.mjs';
import { courseIn } from './learn/course.mjs';
import { manual, manualPictures } from './manual/manual.mjs';
import { chaptersOf, markdown, withoutMarkup } from './markdown.mjs';
import { folderScript, inlineCode, mainOf, withStill } from './playground/pages.mjs';
import { breakable, partHtml, proseHtml, withLinkedNames } from './prose.mjs';
import { firstOutputHtml } from './runbooks/command_html.mjs';
import { RUNBOOK_GROUPS } from './runbooks/runbooks.mjs';
import { searchData } from './search/documents.mjs';
import { CHECK_PAGES, LEARN_PAGES } from './sections.mjs';
import { embedCode } from './stories/embed.mjs';
import { locales, say } from './words.mjs';

export const config = {
  dir: { input: 'extras/site', output: 'target/site/pages' },
  templateFormats: ['njk', 'md'],
  markdownTemplateEngine: false,
};

const catalogues = new Map(locales.map(({ code }) => [code, catalogueIn(code)]));
const everything = [...catalogues.values()];

/**
 * The picture of a story's caption, or of its key moment.
 * @param {string} name
 * @param {string} lang
 * @param {string} [id]
 */
function stillOf(name, lang, id = cards.find((card) => card.name === name)?.moment) {
  const steps = content.stories.find((story) => story.name === name)?.steps[lang];
  return (steps?.find((step) => step.id === id) ?? steps?.[0])?.still;
}

/** @param {any} eleventy Its configuration API, which ships no types. */
export default function configure(eleventy) {
  eleventy.setUseGitIgnore(false);
  eleventy.setLibrary('md', markdown);
  eleventy.addPassthroughCopy('extras/site/assets/icon.svg');
  eleventy.addPassthroughCopy({ 'target/site/client': 'assets' });
  for (const file of manualPictures) eleventy.addPassthroughCopy({ [file]: `manual/pictures/${basename(file)}` });
  // These are read as outlines.
  for (const texts of ['extras/site/runbooks/**/*.md', 'extras/site/reference/*.md', 'extras/site/search/*.md'])
    eleventy.ignores.add(texts);
  // These are published with the manual.
  for (const texts of ['extras/site/README.md', 'extras/site/stories/guides/*.md']) eleventy.ignores.add(texts);

  const data = {
    lang: 'en',
    locales,
    options,
    manual,
    storyPages: everything.flatMap(({ stories }) => stories),
    runbookGroups: RUNBOOK_GROUPS,
    runbookPages: everything.flatMap(({ runbooks }) => runbooks),
    errorPages: everything.flatMap(({ errors }) => errors),
    settingPages: everything.flatMap(({ settings }) => settings),
  };
  // As functions, these are not merged into each page's data piece by piece.
  for (const [name, value] of Object.entries(data)) eleventy.addGlobalData(name, () => value);

  const filters = {
    say,
    pathIn,
    topFrom,
    chaptersOf,
    stillOf,
    breakable,
    withLinkedNames,
    prose: proseHtml,
    part: partHtml,
    firstOutput: firstOutputHtml,
    plain: withoutMarkup,
    inline: (/** @type {string} */ source) => markdown.renderInline(source),
    code: codeHtml,
    course: courseIn,
    embedCode,
    figure: figureHtml,
    /** @type {(figure: string | undefined) => unknown[]} */
    symptomRuns: (figure) => (figure && preparedFigure(figure, 'en').commands.symptom) || [],
    /** @type {(items: Record<string, unknown>[], key: string, value: unknown) => unknown[]} */
    having: (items, key, value) => items.filter((item) => item[key] === value),
    inlineCode,
    mainOf,
    withStill,
    original: (/** @type {string} */ page) => readBuilt(`originals/${page}`),
    catalogue: (/** @type {string} */ lang) => catalogues.get(lang),
    languageTag: (/** @type {string} */ lang) => locales.find(({ code }) => code === lang)?.tag,
    thumbnail: (/** @type {string} */ name) => cards.find((card) => card.name === name)?.picture ?? '',
    searchData: (/** @type {string} */ lang) => JSON.stringify(searchData(lang, catalogueIn(lang))),
    /** The element's colours, and these files of extras/site/assets. */
    styleSheet: (/** @type {string[]} */ files) =>
      [content.tokens, ...files.map((file) => readFileSync(`extras/site/assets/${file}`, 'utf8'))]
        .join('')
        .replace(/\/\*.*?\*\/|^\s+/gms, ''),
    /** A full address if the site's own is known, and otherwise the path, which becomes relative. */
    published: (/** @type {string} */ path) => (options.address === null ? path : options.address + path.slice(1)),
  };
  for (const [name, filter] of Object.entries(filters)) eleventy.addFilter(name, filter);
  eleventy.addNunjucksGlobal('pagesOf', { learn: LEARN_PAGES, check: CHECK_PAGES });
  eleventy.addNunjucksGlobal('freePlay', content.freePlay);
  eleventy.addNunjucksGlobal('folderScript', folderScript(readBuilt('originals/index.html')));

  eleventy.addTransform(
    'relative links',
    /** @this {{ page: { url: string, outputFileExtension: string } }} @param {string} text */
    function (text) {
      const { url } = this.page;
      // A server shows the page for a missing file at any depth, so its links cannot be relative.
      if (url === '/404.html') return withLinksFrom(options.address ?? '/', text);
      return /(\/|\.html)$/.test(url) ? withLinksFrom(topFrom(url), text) : text;
    },
  );
}
