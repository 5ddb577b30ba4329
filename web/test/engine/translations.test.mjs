// The tools that type the labels, and compare translations with the English.

import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { fluentEntries, updateFluent } from '../../../tools/translations/fluent.mjs';
import { entriesOf } from '../../../tools/translations/languages.mjs';

test('a text whose English has changed is missing, and wrong placeholders are broken', () => {
  const texts = ['Close', 'Close it', 'offset {offset}', 'Open'].map((english) => ({ context: 'c', english }));
  const translations = { c: { Close: 'Cerrar', 'Shut it': 'Ciérralo', 'offset {offset}': 'offset {n}', Open: null } };
  assert.deepEqual(
    entriesOf('stories.json', texts, translations).map(({ state, translation }) => [state, translation]),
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
