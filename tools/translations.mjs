// Lists what each translation lacks. messages/README.md explains the files.
//
//   npm run translations [-- CODE…] [--update] [--quiet]
//
// --update  stamps new Fluent messages and sections of runbooks, adds missing texts to the JSON files as null, and
//           removes unused ones
// --quiet   lists only what is broken
//
// The exit status is 1 only for a broken translation: a missing or outdated one is shown in English.

import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { must, root, Stop, script } from './run/command.mjs';
import * as english from './translations/english.mjs';
import { fluentEntries, updateFluent } from './translations/fluent.mjs';
import { entriesOf, languages, messages, readJson } from './translations/languages.mjs';
import { outlineEntries, updateOutlines } from './translations/outlines.mjs';

const STATES = ['current', 'missing', 'outdated', 'unstamped', 'unused', 'broken'];

await script(() => {
  const options = { update: { type: 'boolean' }, quiet: { type: 'boolean' } };
  const { values, positionals } = parseArgs({ options, allowPositionals: true });
  const codes = languages().map(({ code }) => code);
  const unknown = positionals.find((code) => !codes.includes(code));
  if (unknown !== undefined)
    throw new Stop(`There is no messages/${unknown}/language.json. Languages: ${codes.join(', ')}.`);
  const sources = englishTexts();
  for (const code of positionals.length > 0 ? positionals : codes) {
    if (values.update) update(code, sources);
    const entries = [
      ...sources.flatMap(([file, texts]) => entriesOf(file, texts, readJson(join(messages, code, file)))),
      ...fluentEntries(messages, code),
      ...outlineEntries(code),
    ];
    const listed = entries.filter(({ state }) => (values.quiet ? state === 'broken' : state !== 'current'));
    for (const entry of listed) console.log(lineOf(code, entry));
    const counts = STATES.map((state) => [entries.filter((entry) => entry.state === state).length, state]);
    console.log(`${code}: ${counts.flatMap(([count, state]) => (count > 0 ? `${count} ${state}` : [])).join(', ')}`);
    if (listed.some(({ state }) => state === 'broken')) process.exitCode = 1;
  }
});

/** The engine reads the story files, which may have changed since the last build. */
function englishTexts() {
  if (!existsSync(join(root, 'web/engine/engine_bg.wasm'))) {
    console.log('The JSON files are left out: they need `npm run build` first.');
    return [];
  }
  must(process.execPath, ['tools/build/write_stories.mjs']);
  return Object.entries(english).map(([name, texts]) => [`${name}.json`, texts()]);
}

function lineOf(code, { file, path = `messages/${code}/${file}`, context, english, state, problem }) {
  const text = path.endsWith('.json') ? ` ${JSON.stringify(english)}` : '';
  return `${path}: ${state}: ${context}${text}${problem === undefined ? '' : `: ${problem}`}`;
}

function update(code, sources) {
  updateFluent(messages, code);
  updateOutlines(code);
  for (const [file, texts] of sources) {
    const path = join(messages, code, file);
    const before = readJson(path);
    const after = {};
    for (const { context, english } of texts) {
      after[context] ??= {};
      after[context][english] = before[context]?.[english] ?? underAnotherId(before, context, english);
    }
    writeFileSync(path, `${JSON.stringify(after, null, 2)}\n`);
  }
}

/** A text keeps its translation when its caption or question gets another id. Null if the story has none. */
function underAnotherId(translations, context, english) {
  const storyOf = (heading) => heading.split('/')[0];
  const ofStory = Object.entries(translations).filter(([heading]) => storyOf(heading) === storyOf(context));
  return ofStory.map(([, byEnglish]) => byEnglish[english]).find(Boolean) ?? null;
}
