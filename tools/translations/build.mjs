// Vite plugins that build the main script and all that it loads once more for each language, as
// highwater-playground.CODE_NAME.js. The English scripts so contain no translation and no code to look one up.

import { basename, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { gzip } from 'pako';
import { build } from 'vite';
import { createFormatter } from '../../web/src/text/formatter.ts';
import { dictionaryFile, dictionaryKey } from '../../web/src/text/translation.ts';
import { root } from '../command.mjs';
import { messagesOfReels, reels } from '../reels/reels.mjs';
import * as english from './english.mjs';
import { fluentEntries } from './fluent.mjs';
import { entriesOf, languages, messages, readJson } from './languages.mjs';
import { pageTexts, translateSource } from './page_texts.mjs';

const mainScript = (code) => `highwater-playground.${code}_mounted.js`;
const is = (id, file) => id.endsWith(`/web/${file}`);
const exported = (name, value) => `export const ${name} = ${JSON.stringify(value)};`;

/** For the English build. `configOf(code, plugins)` is Vite's configuration for a translation. */
export function translations(configOf) {
  return {
    name: 'translations',
    apply: 'build',
    enforce: 'pre',
    resolveId: (id) => (languages().some(({ code }) => id === `./${mainScript(code)}`) ? { id, external: true } : null),
    load(id) {
      if (!is(id, 'src/element/translated_scripts.ts')) return listOfLanguages(id);
      const loaders = languages().map(({ code }) => `${code}: () => import('./${mainScript(code)}')`);
      return `export const translatedScripts = { ${loaders.join(', ')} };`;
    },
    async generateBundle(_, bundle) {
      const emitted = new Set(Object.keys(bundle));
      for (const language of languages()) {
        const translation = translationOf(language);
        const [{ output }] = [await build(configOf(language.code, [translated(translation)]))].flat();
        // What all languages share is there already.
        const scripts = output.map(({ fileName, code, source }) => [fileName, code ?? source]);
        for (const [fileName, source] of [...scripts, ...(await dictionariesOfReels(translation))]) {
          if (!emitted.has(fileName)) this.emitFile({ type: 'asset', fileName, source });
          emitted.add(fileName);
        }
      }
    },
  };
}

/** Comments and indentation are a tenth of the English catalog. */
export function compactFluent() {
  return {
    name: 'compact-fluent',
    enforce: 'pre',
    transform(code, id) {
      if (!id.endsWith('.ftl?raw')) return undefined;
      const source = JSON.parse(code.replace(/^export default /, ''));
      return { code: `export default ${JSON.stringify(source.replace(/^(#.*)?\n/gm, ''))}`, map: null };
    },
  };
}

function listOfLanguages(id) {
  if (!is(id, 'src/text/languages.ts')) return undefined;
  const list = languages().map(({ code, name, offer, accept, decline }) => ({ code, name, offer, accept, decline }));
  return exported('translations', list);
}

/** All that is current in a language's folder. */
export function translationOf(language) {
  const file = (name) => readJson(join(messages, language.code, `${name}.json`));
  const current = (name, texts) => entriesOf(name, texts, file(name)).filter(({ state }) => state === 'current');
  const stories = [...current('stories', english.stories()), ...current('course', english.course())].map((entry) =>
    // People also search by the English names of things.
    entry.context.endsWith(' keywords') ? { ...entry, translation: `${entry.translation} ${entry.english}` } : entry,
  );
  // Keyed by their English, these need no comparison with the engine: what has changed is not found.
  const lists = Object.entries(file('engine')).flatMap(([context, byEnglish]) =>
    Object.entries(byEnglish).flatMap(([english, translation]) =>
      translation ? { context, english, translation } : [],
    ),
  );
  // Not every language has the plural category `one`.
  const fluent = fluentEntries(messages, language.code)
    .map(({ english, translation }) => translation ?? english?.replaceAll('[one]', '[1]') ?? '')
    .join('\n');
  return { language, page: file('page'), stories, lists, fluent };
}

function dictionaryOf(entries) {
  return Object.fromEntries(
    entries.map(({ scope = '', english, translation }) => [dictionaryKey(scope, english), translation]),
  );
}

/** Replaces the English in a translation's build. */
function translated({ language, page, stories, lists, fluent }) {
  const { code, tag, terms, otherSenses, search } = language;
  const inWords = (entries, text) =>
    entries.find(({ english, scope }) => english === text && !scope)?.translation ?? text;
  return {
    name: 'translated',
    enforce: 'pre',
    load(id) {
      if (is(id, 'src/text/language.ts')) return exported('language', { code, tag, terms, otherSenses, search });
      if (!is(id, 'src/text/catalog.ts')) return listOfLanguages(id);
      const dictionary = dictionaryOf([...stories.filter(({ scope }) => scope !== ''), ...lists]);
      return `import { createFormatter } from './formatter';
        import { setEngineDictionary } from './translation';
        setEngineDictionary(${JSON.stringify(dictionary)});
        export const format = createFormatter([${JSON.stringify(fluent)}], '${tag}');`;
    },
    transform(source, id) {
      if (/\/web\/src\/text\/\w+\.ts$/.test(id)) {
        const file = basename(id);
        const entries = entriesOf(file, pageTexts(file, source), page);
        const find = (context, text) => entries.find((one) => one.context === context && one.english === text);
        return translateSource(file, source, (context, text) => find(context, text).translation);
      }
      if (is(id, 'engine/stories.json') || is(id, 'engine/course.json')) {
        const isListed = (name) => ['title', 'summary', 'group'].includes(name);
        return JSON.stringify(JSON.parse(source), (name, value) => (isListed(name) ? inWords(stories, value) : value));
      }
      if (!is(id, 'src/engine/view.ts')) return undefined;
      const moments = lists.filter(({ context }) => context === 'moments');
      return source.replace(/momentLabels[^}]*/, (table) =>
        table.replace(/: (".*")/g, (_, label) => `: ${JSON.stringify(inWords(moments, JSON.parse(label)))}`),
      );
    },
  };
}

/** Reels and story cards are recorded once, in English. Each gets a small file with the translations of its texts. */
async function dictionariesOfReels({ language, stories, fluent }) {
  const folder = join(root, 'web/engine');
  const files = await reels(folder);
  const sentences = messagesOfReels(folder);
  const format = createFormatter([fluent], language.tag);
  return files.map(([file, packed]) => {
    const strings = new Set();
    JSON.parse(gunzipSync(packed), (_, value) => {
      if (typeof value === 'string') strings.add(value);
      return value;
    });
    const isInFile = ({ english }) => strings.has(english);
    const said = sentences[file].map(([english, message]) => ({ english, message })).filter(isInFile);
    const dictionary = dictionaryOf([
      ...stories.filter(isInFile),
      ...said.map(({ english, message }) => ({ english, translation: format(message) })),
    ]);
    return [`stories/${dictionaryFile(file, language.code)}`, gzip(JSON.stringify(dictionary))];
  });
}
