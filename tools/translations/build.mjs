// Vite plugins for the texts of the page, in a build and in `npm run dev`.

import { dictionaryFile } from '../../web/src/text/dictionary.ts';
import { recordedReels, reels } from '../build/reels/reels.mjs';
import { writeLabelModules } from './label_modules.mjs';
import { dictionariesOfReels, exportsOf, languageScripts, translationOf } from './language_files.mjs';
import { languages, messages } from './languages.mjs';

/** The module becomes the script highwater-playground.CODE_PART.js. */
const idOf = (code, part) => `virtual:language/${code}_${part}`;
const LANGUAGE_ID = /^\0?virtual:language\/([a-z]+)_(\w+)$/;

/** Adds the files of each translation, and fills the page's lists of them. */
export function translations() {
  const cache = new Map();
  function translationFor(code) {
    if (!cache.has(code)) cache.set(code, translationOf(languages().find((language) => language.code === code)));
    return cache.get(code);
  }
  return {
    name: 'translations',
    enforce: 'pre',
    buildStart: writeLabelModules,
    resolveId: (id) => (LANGUAGE_ID.test(id) ? `\0${id.replace('\0', '')}` : null),
    load(id) {
      const [, code, part] = id.match(LANGUAGE_ID) ?? [];
      if (code === undefined) return listOfLanguages(id);
      return languageScripts(translationFor(code), (part) => idOf(code, part))[part];
    },
    async generateBundle() {
      if (this.environment.config.mode === 'bare') return;
      const files = await reels();
      for (const { code } of languages()) {
        for (const [file, source] of dictionariesOfReels(translationFor(code), files))
          this.emitFile({ type: 'asset', fileName: `stories/${file}`, source });
      }
    },
    configureServer({ middlewares, watcher, moduleGraph, ws, config }) {
      middlewares.use(({ url = '' }, response, next) => {
        const code = languages().find(({ code }) => url.includes('/stories/') && url.endsWith(`.${code}`))?.code;
        const isAskedFor = ([file]) => url.endsWith(`/${dictionaryFile(file, code)}`);
        const reel = code && recordedReels().find(isAskedFor);
        if (!reel) return next();
        const [[, dictionary]] = dictionariesOfReels(translationFor(code), [reel]);
        response.end(dictionary);
      });
      watcher.on('all', (_, file) => {
        if (!file.startsWith(messages)) return;
        try {
          writeLabelModules();
        } catch (error) {
          config.logger.error(error.message);
        }
        cache.clear();
        moduleGraph.invalidateAll();
        ws.send({ type: 'full-reload' });
      });
    },
  };
}

function listOfLanguages(id) {
  if (id.endsWith('/web/src/element/language_files.ts')) {
    const loaders = languages().map(({ code }) => `${code}: () => import('${idOf(code, 'first')}')`);
    return `export const languageFiles = { ${loaders.join(', ')} };`;
  }
  if (!id.endsWith('/web/src/text/languages.ts')) return undefined;
  const list = languages().map(({ code, name, offer, accept, decline }) => ({ code, name, offer, accept, decline }));
  return exportsOf({ translations: list });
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
