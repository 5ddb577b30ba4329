// The tools that find texts, compare translations with them, and write translated source.

import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { fluentEntries, updateFluent } from '../../../tools/translations/fluent.mjs';
import { entriesOf } from '../../../tools/translations/languages.mjs';
import { pageTexts, translateSource } from '../../../tools/translations/page_texts.mjs';

const source = `const plural = (count, word) => count + word;
export const words = {
  'a key': 'Close',
  recovery: 'try-again',
  pair: ['records' as const, 'Records'],
  behind: (id, count) => (id === 'none' ? 'nobody' : \`broker \${id} lacks \${plural(count, 'record')}\`),
  hint: 'Use {n} here',
};`;

test('texts are found, and identifiers are not', () => {
  assert.deepEqual(
    pageTexts('x.ts', source).map(({ english }) => english),
    ['Close', 'Records', 'nobody', 'broker {id} lacks {count}', '{count} record | {count} records', 'Use {n} here'],
  );
});

test('translated source reorders placeholders, keeps odd characters as text, and falls back to English', async () => {
  const spanish = {
    'broker {id} lacks {count}': 'faltan {count} en `$ {id}` \\',
    '{count} record | {count} records': 'un registro | {count} registros',
    'Use {n} here': 'Usa {n}',
  };
  const code = translateSource('x.ts', source, (_, english) => spanish[english]).replace(' as const', '');
  const { words } = await import(`data:text/javascript,${encodeURIComponent(code)}`);
  assert.equal(words.behind(3, 1), 'faltan un registro en `$ 3` \\');
  assert.equal(words.behind(3, 2), 'faltan 2 registros en `$ 3` \\');
  assert.deepEqual([words.hint, words['a key'], words.behind('none')], ['Usa {n}', 'Close', 'nobody']);
});

test('a text whose English has changed is missing, and wrong placeholders are broken', () => {
  const texts = ['Close', 'Close it', 'offset {offset}', 'Open'].map((english) => ({ context: 'c', english }));
  const translations = { c: { Close: 'Cerrar', 'Shut it': 'Ciérralo', 'offset {offset}': 'offset {n}', Open: null } };
  assert.deepEqual(
    entriesOf('page.json', texts, translations).map(({ state, translation }) => [state, translation]),
    [['current', 'Cerrar'], ...['missing', 'broken', 'missing', 'unused'].map((state) => [state, undefined])],
  );
});

test('Fluent messages are stamped, become outdated with their English, and are checked', (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'highwater-messages-'));
  t.after(() => rmSync(folder, { recursive: true }));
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
