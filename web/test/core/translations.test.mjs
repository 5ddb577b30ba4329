// The tools that compile the labels, and compare translations with the English.

import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { runnerImport } from 'vite';
import { onTestFinished, test } from 'vitest';
import { compileLabels } from '../../../tools/translations/compile_labels.mjs';
import { fluentEntries, updateFluent } from '../../../tools/translations/fluent.mjs';
import { avoidedWords, rulesOf } from '../../../tools/translations/glossary.mjs';
import { entriesOf } from '../../../tools/translations/languages.mjs';

const load = async (file) =>
  (await runnerImport(fileURLToPath(new URL(`../../src/text/${file}`, import.meta.url)), { configFile: false })).module;
const { englishWords } = await load('words.ts');

function compiled(source, english = source) {
  return englishWords.labelsOf('test', new Function(`return ${compileLabels(source, { english })}`)());
}

test('each form of message compiles to its kind of label', () => {
  const words = compiled(`plain = Close { "{" }it{ "}" }
    again
odd = \`$\\ { $name }
waits = { NODE($node) } waits { DURATION($micros) } for { $ids }
    .short = waits
tabs =
    .one = First
    .out-of-sync = { plain }
count = { $count ->
    [0] none
    [one] one record
    [none] unknown
   *[other] { $count } records
}`);
  assert.equal(words.plain, 'Close {it} again');
  assert.equal(words.odd({ name: '<b>' }), '`$\\ <b>');
  assert.deepEqual(words.waits({ node: 'b1', micros: 1200, ids: [2, 3] }), ['broker 1 waits 1.2 ms for 2, 3', 'waits']);
  assert.deepEqual(words.tabs, { one: 'First', 'out-of-sync': 'Close {it} again' });
  assert.deepEqual(
    [0, 1, 1234, null].map((count) => words.count({ count })),
    ['none', 'one record', '1234 records', 'unknown'],
  );
});

test('a translation that needs no variable is still a function', () => {
  const english = 'unit = { $count ->\n [1] copy\n *[other] copies\n}';
  assert.equal(compiled('unit = 副本', english).unit({ count: 2 }), '副本');
});

test('a broken label is rejected by its id', () => {
  assert.throws(() => compileLabels('a = fine\nb = { $x'), /cannot parse the message b/);
  assert.throws(() => compileLabels('a = one\na = two'), /two messages with the id a/);
  assert.throws(() => compileLabels('a = { BYTES($x) }'), /a calls BYTES/);
  assert.throws(() => compileLabels('a = { b }'), /a refers to b/);
});

test('a text whose English has changed is missing, and wrong placeholders are broken', () => {
  const texts = ['Close', 'Close it', 'offset {offset}', 'Open'].map((english) => ({ context: 'c', english }));
  const translations = { c: { Close: 'Cerrar', 'Shut it': 'Ciérralo', 'offset {offset}': 'offset {n}', Open: null } };
  assert.deepEqual(
    entriesOf('stories.json', texts, translations).map(({ state, translation }) => [state, translation]),
    [['current', 'Cerrar'], ...['missing', 'broken', 'missing', 'unused'].map((state) => [state, undefined])],
  );
});

test('Fluent messages are stamped, become outdated with their English, and are checked', () => {
  const folder = mkdtempSync(join(tmpdir(), 'highwater-messages-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const write = (code, text) => {
    mkdirSync(join(folder, code), { recursive: true });
    writeFileSync(join(folder, code, 'a.ftl'), text);
  };
  const states = () => fluentEntries(folder, 'es').map(({ state, problem }) => problem ?? state);
  const choice = (variants) => `choice = { $isUp ->\n${variants}\n}\n`;
  const english = (leads) => `leads = ${leads}\nnew = New.\n${choice('    [true] up\n   *[false] down')}`;

  write('en', english('Broker { $id } leads.'));
  write('es', `\uFEFFleads = Lidera { $id }.\r\ngone = Ya no.\r\n${choice('    [true] sí\n   *[false] no')}`);
  assert.deepEqual(states(), ['unstamped', 'missing', 'unstamped', 'unused']);
  updateFluent(folder, 'es');
  assert.deepEqual(states(), ['current', 'missing', 'current']);

  write('en', english('Broker { $id }\n    leads.'));
  assert.deepEqual(states(), ['current', 'missing', 'current'], 'wrapping is no change');
  write('en', english('Broker { $id } follows.'));
  updateFluent(folder, 'es');
  assert.deepEqual(states(), ['outdated', 'missing', 'current']);
  assert.equal(fluentEntries(folder, 'es')[0].translation, undefined);
  assert.match(readFileSync(join(folder, 'es/a.ftl'), 'utf8'), /Lidera/);

  write('es', `leads = Sigue { $broker }.\nnew = { Nuevo\n${choice('   *[false] no')}`);
  assert.deepEqual(states(), ['unknown variable $broker', 'Fluent cannot parse it', 'missing variant true']);
});

test('a word that the glossary avoids is found in prose, and not in names, keys or exceptions', () => {
  const rules = rulesOf(`| crash | tumbar |\n## Words to avoid\n| avoid | write | except in |\n| --- | --- | --- |
| matar, producer, 强杀 | tumbar | |\n| al día | sincronizado | pon* al día |`);
  const found = (file, text) => avoidedWords(file, text, rules).map(({ line, word }) => `${line} ${word}`);
  const fluent = `# matar\nproducer = Matar al producer.\nb = { $producer } [producer] kafka-console-producer rematar
c = Se pone\n    al día, y está al día.\nd = 被强杀了`;
  assert.deepEqual(found('a.ftl', fluent), ['2 Matar', '2 producer', '5 al día', '6 强杀']);
  const json = JSON.stringify({ 'a keywords': { kill: 'matar' }, a: { 'The producer': 'El producer' } }, null, 2);
  assert.deepEqual(found('a.json', json), ['6 producer']);
  assert.deepEqual(found('a.es.md', '`producer`\n```\nproducer p\n```\n# Matar'), ['5 Matar']);
});

test('Spanish keeps the quotes around a name in a story, which might otherwise read as a word of its own', () => {
  const stories = JSON.parse(readFileSync('messages/es/stories.json', 'utf8'));
  const sentences = Object.values(stories).flatMap((texts) => Object.entries(texts));
  const quoted = sentences.flatMap(([english, spanish]) =>
    [...english.matchAll(/“([a-z]+)”/g)].map(([, name]) => ({ name, spanish })),
  );
  assert.ok(quoted.some(({ name }) => name === 'once'));
  assert.deepEqual(
    quoted.filter(({ name, spanish }) => new RegExp(`(^| )${name}[ .,;]`).test(spanish)),
    [],
  );
});
