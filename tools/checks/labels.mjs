// @ts-check
// Checks the page's labels: their modules are up to date, each label is used, and none is read while a script loads,
// which would fix its language for every element. The types check the ids and the arguments.

import { parseAst } from 'vite';
import { LABEL_MODULES, labelFiles, outdatedModules, readEnglish } from '../translations/label_modules.mjs';
import { files, place, read, report } from './files.mjs';

/** Their ids are computed: from a glossary term, or by the functions of Fluent. Unit tests cover these. */
const READ_BY_NAME = new Set(['glossary', 'format', 'node']);

const sources = files('web/src/')
  .filter((file) => file.endsWith('.ts') && !file.startsWith(LABEL_MODULES))
  .map((file) => ({ file, text: read(file) }));
/** Each import of a file of labels, with the name that it has in the script. */
const imports = sources.flatMap((source) =>
  [...source.text.matchAll(/^import \{ (?:\w+ as )?(\w+) \} from '[^']*\/labels\/([\w-]+)';/gm)].map(
    ([, local, name]) => ({ ...source, local, name }),
  ),
);

report([
  ...outdatedModules().map(({ path }) => `${path}: is out of date; run npm run labels`),
  ...[...labelFiles()].flatMap(([name, path]) => (READ_BY_NAME.has(name) ? [] : unusedLabels(name, path))),
  ...imports.flatMap(readsOnLoad),
]);

/** A label is used as `words.id`, as a quoted id in a script that has `words[…]`, or by another message. */
function unusedLabels(/** @type {string} */ name, /** @type {string} */ path) {
  const source = readEnglish(path);
  const importers = imports.filter((one) => one.name === name);
  const isUsed = (/** @type {string} */ id) =>
    new RegExp(`\\{ *${id}\\b`).test(source) ||
    importers.some(({ text, local }) => {
      const isNamed = new RegExp(`\\b${local}\\s*\\.${id}\\b|\\{[^{}]*\\b${id}\\b[^{}]*\\} = ${local};`).test(text);
      // A `TabbedDialog` is given the whole file.
      const isOfDialog = ['title', 'tabs'].includes(id) && text.includes('TabbedDialog');
      return isNamed || isOfDialog || (text.includes(`${local}[`) && text.includes(`'${id}'`));
    });
  const ids = source.match(/^[a-zA-Z][\w-]*(?= *=)/gm) ?? [];
  return ids.filter((id) => !isUsed(id)).map((id) => `messages/en/${path}: ${id} is unused`);
}

/** @param {(typeof imports)[number]} imported */
function readsOnLoad({ file, text, local }) {
  /** @param {any} node @returns {string[]} */
  const visit = (node) => {
    const runsLater = /Function|^Import|^TSType|^TSInterface|^PropertyDefinition/.test(node.type);
    if (runsLater) return [];
    if (node.type === 'Identifier' && node.name === local)
      return [`${place(file, text, node.start)}: read the label inside a function, so that it follows the language`];
    const children = Object.values(node).flat();
    return children.filter((child) => typeof child?.type === 'string').flatMap(visit);
  };
  return visit(parseAst(text, { lang: 'ts' }));
}
