// Compares a language's Fluent files with the English ones.
//
// A translated message has a stamp above it, `# en: 1a2b3c4d`: a hash of the English that it was made from.

import { createHash } from 'node:crypto';
import { existsSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { FluentResource } from '@fluent/bundle';
import { readText } from '../run/read_text.mjs';

/** A message: its stamp, its first line, and the lines that continue it. */
const MESSAGE = /^(?:# en: (\w+)\n)?(([a-zA-Z][\w-]*) *=.*(?:\n+[ }].*)*)/gm;
const PLURAL_KEY = /^(zero|one|two|few|many|other)$/;

const read = (file) => (existsSync(file) ? readText(file) : '');
const stampOf = (source) => createHash('sha256').update(source.replace(/\s+/g, ' ').trim()).digest('hex').slice(0, 8);
const messagesIn = (file) =>
  new Map([...read(file).matchAll(MESSAGE)].map(([, stamp, source, id]) => [id, { stamp, source }]));

/** The paths of a language's Fluent files: the engine's sentences, and the folders `help`, `page` and `site`. */
const englishFiles = (messages) =>
  readdirSync(join(messages, 'en'), { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.ftl'))
    .map((file) => file.replaceAll('\\', '/'))
    .filter((file) => !file.startsWith('manual/'));

/** Each message as `{ file, context, english, translation, state, problem }`. See `entriesOf` in languages.mjs. */
export function fluentEntries(messages, code) {
  const files = englishFiles(messages);
  const all = files.map((file) => ({ file, english: messagesIn(join(messages, 'en', file)) }));
  const known = usesOf(all.flatMap(({ english }) => [...english.values()].map(({ source }) => source)).join('\n'));
  return all.flatMap(({ file, english }) => {
    const translated = messagesIn(join(messages, code, file));
    const entries = [...english].map(([id, { source }]) => {
      const entry = { file, context: id, english: source };
      const { stamp, source: translation } = translated.get(id) ?? {};
      if (translation === undefined) return { ...entry, state: 'missing' };
      if (stamp !== undefined && stamp !== stampOf(source)) return { ...entry, state: 'outdated' };
      const problem = problemOf(usesOf(source), usesOf(translation), known);
      if (problem !== undefined) return { ...entry, state: 'broken', problem };
      return { ...entry, translation, state: stamp === undefined ? 'unstamped' : 'current' };
    });
    const unused = [...translated.keys()].filter((id) => !english.has(id));
    return [...entries, ...unused.map((id) => ({ file, context: id, state: 'unused' }))];
  });
}

/** Stamps the messages that have no stamp, and removes those that English no longer has. */
export function updateFluent(messages, code) {
  for (const file of englishFiles(messages)) {
    const path = join(messages, code, file);
    if (!existsSync(path)) continue;
    const english = messagesIn(join(messages, 'en', file));
    const stamped = read(path).replace(MESSAGE, (_, stamp, source, id) =>
      english.has(id) ? `# en: ${stamp ?? stampOf(english.get(id).source)}\n${source}` : '',
    );
    writeFileSync(path, stamped);
  }
}

function problemOf(english, translation, known) {
  if (translation.ids.size === 0) return 'Fluent cannot parse it';
  const lacking = (some, among) => [...some].find((name) => !among.has(name));
  const checks = [
    ['unknown variable $', lacking(translation.variables, english.variables)],
    ['missing variable $', lacking(english.printed, translation.variables)],
    ['missing variant ', lacking(english.variants, translation.variants)],
    ['unknown variant ', lacking(translation.variants, english.variants)],
    ['missing attribute .', lacking(english.attributes, translation.attributes)],
    ['unknown attribute .', lacking(translation.attributes, english.attributes)],
    ['unknown function ', lacking(translation.functions, known.functions)],
    ['unknown message ', lacking(translation.references, known.ids)],
  ];
  return checks.find(([, name]) => name !== undefined)?.join('');
}

/** The names in Fluent source. Variants that select by number are left out, because each language has its own. */
function usesOf(source) {
  const kinds = ['ids', 'variables', 'printed', 'variants', 'attributes', 'functions', 'references'];
  const uses = Object.fromEntries(kinds.map((kind) => [kind, new Set()]));
  const visit = (node, isSelector) => {
    if (node === null || typeof node !== 'object') return;
    if (node.type === 'var') uses.variables.add(node.name);
    if (node.type === 'var' && !isSelector) uses.printed.add(node.name);
    if (node.type === 'func') uses.functions.add(node.name);
    if (node.type === 'mesg') uses.references.add(node.name);
    if (node.key?.type === 'str' && !PLURAL_KEY.test(node.key.value)) uses.variants.add(node.key.value);
    for (const [name, child] of Object.entries(node)) visit(child, isSelector || name === 'selector');
  };
  for (const message of new FluentResource(source).body) {
    uses.ids.add(message.id);
    for (const name of Object.keys(message.attributes)) uses.attributes.add(name);
    visit(message, false);
  }
  return uses;
}
