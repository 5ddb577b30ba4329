// @ts-check
// Checks that each language has one word for each thing: no text uses a word that its glossary says to avoid.

import { avoidedWords, rulesOf } from '../translations/glossary.mjs';
import { languages } from '../translations/languages.mjs';
import { files, read, report } from './files.mjs';

report(
  languages().flatMap(({ code }) => {
    const glossary = `messages/${code}/glossary.md`;
    const rules = rulesOf(read(glossary));
    // language.json lists the words that readers may search for.
    const texts = files(`messages/${code}/`, `extras/site/*.${code}.md`).filter(
      (file) => file !== glossary && !file.endsWith('/language.json'),
    );
    return texts.flatMap((file) =>
      avoidedWords(file, read(file), rules).map(
        ({ line, word, write }) => `${file}:${line}: found "${word}"; ${glossary} has "${write}"`,
      ),
    );
  }),
);
