// @ts-check
// Compiles each file of messages/en/page, and format.ftl, to a typed module in web/src/text/labels.

import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { root, Stop } from '../run/command.mjs';
import { readText } from '../run/read_text.mjs';
import { compileLabels } from './compile_labels.mjs';

const LABEL_MODULES = 'web/src/text/labels';

/** The words of Fluent's functions. They cannot use `text`, which needs them. */
const FILES_OF_FUNCTIONS = ['format.ftl', 'page/node.ftl'];

/** By the name of each module, the path of its Fluent file within a language's folder. */
export function labelFiles() {
  const files = readdirSync(join(root, 'messages/en/page')).filter((file) => file.endsWith('.ftl'));
  return new Map([...files.map((file) => `page/${file}`), 'format.ftl'].map((path) => [basename(path, '.ftl'), path]));
}

/** `event_log` is exported as `eventLogLabels`. @param {string} name */
const exportName = (name) => `${name.replace(/[_-](.)/g, (_, letter) => letter.toUpperCase())}Labels`;

/** @param {string} path */
export const readEnglish = (path) => readText(join(root, 'messages/en', path));

/** The code of a file's labels in English, or else in the language whose source is `translation`. */
export function compiledFile(/** @type {string} */ path, /** @type {string | undefined} */ translation = undefined) {
  const english = readEnglish(path);
  const tag = FILES_OF_FUNCTIONS.includes(path) ? '' : 'text';
  try {
    return translation === undefined ? compileLabels(english, { tag }) : compileLabels(translation, { tag, english });
  } catch (error) {
    const place = translation === undefined ? `messages/en/${path}` : `A translation of ${path}`;
    throw new Stop(`${place}: ${/** @type {Error} */ (error).message}`);
  }
}

/** The paths of the modules that differ from what their Fluent files give, each with its new text or null. */
function outdatedModules() {
  const folder = join(root, LABEL_MODULES);
  const wanted = new Map([...labelFiles()].map(([name, path]) => [`${name}.ts`, moduleOf(name, path)]));
  const present = existsSync(folder) ? readdirSync(folder) : [];
  return [...new Set([...present, ...wanted.keys()])]
    .filter((file) => !present.includes(file) || readFileSync(join(folder, file), 'utf8') !== wanted.get(file))
    .map((file) => ({ path: `${LABEL_MODULES}/${file}`, text: wanted.get(file) ?? null }));
}

export function writeLabelModules() {
  mkdirSync(join(root, LABEL_MODULES), { recursive: true });
  for (const { path, text } of outdatedModules()) {
    if (text === null) rmSync(join(root, path));
    else writeFileSync(join(root, path), text);
  }
}

/** @param {string} name @param {string} path */
function moduleOf(name, path) {
  const code = compiledFile(path);
  return [
    `// Written by \`npm run labels\` from messages/en/${path}.\n`,
    `import { labelFile${code.includes(': Value') ? ', type Value' : ''} } from '../label_file';`,
    `\nexport const ${exportName(name)} = labelFile('${name}', ${code});\n`,
  ].join('\n');
}
