// @ts-check
// Makes a typed module in web/src/text/labels from each file of messages/en/page.

import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { FluentResource } from '@fluent/bundle';
import { root, Stop } from '../command.mjs';

export const LABEL_FILES = 'messages/en/page';
export const LABEL_MODULES = 'web/src/text/labels';

/** By function of messages/en/format.ftl, the type of the variables that it is given. @type {Record<string, string>} */
const ARGUMENT_TYPES = {
  DURATION: 'number',
  CLOCK: 'number',
  OFFSETS: 'number',
  NODE: 'string | readonly string[]',
  CAPITAL_NODE: 'string | readonly string[]',
  CAPITALIZE: 'string',
  COUNT: 'readonly (number | string)[]',
  AND: 'readonly (number | string)[]',
  JOIN: 'readonly (number | string)[]',
};

/** The names of the files of labels, without `.ftl`. */
export const labelFileNames = () => readdirSync(join(root, LABEL_FILES)).map((file) => basename(file, '.ftl'));

/** `event_log` is exported as `eventLogWords`. @param {string} name */
export const exportName = (name) => `${name.replace(/_(.)/g, (_, letter) => letter.toUpperCase())}Words`;

/** @param {string} name */
export const readLabelFile = (name) => readFileSync(join(root, LABEL_FILES, `${name}.ftl`), 'utf8');

/** The paths of the modules that differ from what their Fluent files give, each with its new text or null. */
export function outdatedModules() {
  const folder = join(root, LABEL_MODULES);
  const wanted = new Map(labelFileNames().map((name) => [`${name}.ts`, moduleOf(name, readLabelFile(name))]));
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

/** @param {string} name @param {string} source */
export function moduleOf(name, source) {
  const messages = parse(`${LABEL_FILES}/${name}.ftl`, source);
  const members = messages.map((message) => ({ id: message.id, ...typeOf(message, messages) }));
  const functions = members.filter(({ variables }) => variables.length > 0);
  const lines = members.map(({ id, variables, result }) => {
    const parameters = variables.length > 0 ? `(args: { ${variables.join('; ')} }) => ` : '';
    return `  readonly ${key(id)}: ${parameters}${result};\n`;
  });
  const types = lines.join('').includes(': Value') ? ', type Value' : '';
  return `// Written by \`npm run labels\` from ${LABEL_FILES}/${name}.ftl.

import english from '../../../../${LABEL_FILES}/${name}.ftl?raw';
import { labelFile${types} } from '../label_file';

export const ${exportName(name)} = labelFile<{
${lines.join('')}}>('${name}', english, [
${functions.map(({ id }) => `  '${id}',\n`).join('')}]);
`;
}

/** @typedef {FluentResource['body'][number]} Message */

/** Fluent skips a message with a syntax error, and keeps the first of two with one id. Here both are errors. */
function parse(/** @type {string} */ file, /** @type {string} */ source) {
  const messages = new FluentResource(source).body;
  const ids = source.match(/^[a-zA-Z][\w-]*(?= *=)/gm) ?? [];
  const broken = ids.find((id) => !messages.some((message) => message.id === id));
  if (broken !== undefined) throw new Stop(`${file}: Fluent cannot parse the message ${broken}`);
  const repeated = ids.find((id, index) => ids.indexOf(id) !== index);
  if (repeated !== undefined) throw new Stop(`${file}: there are two messages with the id ${repeated}`);
  return messages;
}

/** @param {string} id */
const key = (id) => (id.includes('-') ? `'${id}'` : id);

/** @param {Message} message @param {Message[]} messages Those of its file, to which it may refer. */
function typeOf(message, messages) {
  const attributes = Object.keys(message.attributes);
  const variables = [...variablesOf(message, messages)].map(([name, type]) => `${key(name)}: ${type}`);
  if (message.value === null) return { variables, result: `Record<'${attributes.join("' | '")}', string>` };
  if (attributes.length === 0) return { variables, result: 'string' };
  return { variables, result: `[${'string, '.repeat(attributes.length)}string]` };
}

/** The type of each variable. @param {Message} message @param {Message[]} messages */
function variablesOf(message, messages) {
  /** @type {Map<string, string>} */
  const types = new Map();
  /** @type {Set<string>} */
  const nullable = new Set();
  /** @param {any} node A part of Fluent's syntax tree. @param {string} [type] */
  const visit = (node, type) => {
    if (node === null || typeof node !== 'object') return;
    if (node.type === 'var' && (type !== undefined || !types.has(node.name))) types.set(node.name, type ?? 'Value');
    if (node.type === 'mesg') visit(messages.find(({ id }) => id === node.name) ?? null);
    if (node.type === 'select' && node.variants.some((/** @type {any} */ { key }) => key.value === 'none'))
      nullable.add(node.selector.name);
    if (node.type === 'func') for (const argument of node.args) visit(argument, ARGUMENT_TYPES[node.name]);
    else for (const child of Object.values(node)) visit(child);
  };
  visit(message);
  for (const [name, type] of types) if (nullable.has(name) && type !== 'Value') types.set(name, `${type} | null`);
  return types;
}
