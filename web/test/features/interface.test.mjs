// @ts-check
// The exports of the modules and of the package, the fields of their results, and the element's interface include those
// of every release.
// web/test/core/element_docs.test.ts ties the package's types and manifest, which are read here, to the element's code.

import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { test } from 'vitest';
import * as glue from '../../engine/engine.js';
import { brokenLines, fieldLines, interfaceLines, withoutInternalFields } from '../engine/interface.mjs';
import { INTERFACE_FILE, releasedLines } from '../engine/released_lists.mjs';

const current = interfaceLines();

test('everything that a release has offered is still there', () => {
  const released = releasedLines(INTERFACE_FILE);
  assert.ok(released.length > 2000);
  assert.deepEqual(brokenLines(released, current), []);
});

test('the removal of a function, a member, a type, a field, an entry, a part or an attribute is noticed', () => {
  const removed = [
    'engine: open(',
    'engine: Session.act(',
    'package/check: CheckResult',
    'package entry: ./vue',
    'part: side',
    'attribute: story',
    'view: ProducerView.tally',
    'view: Question[record].offset',
    'view: RecordMark[lost]',
    'explain: Narration.isQuick',
  ];
  for (const start of removed) {
    const isRemoved = (/** @type {string} */ line) => line.startsWith(start);
    const lines = current.filter(isRemoved);
    assert.notEqual(lines.length, 0, start);
    assert.deepEqual(
      brokenLines(
        lines,
        current.filter((line) => !isRemoved(line)),
      ),
      lines,
    );
  }
});

test('a signature may grow, but not change', () => {
  const released = 'engine: open(text: string, until?: number | null): any';
  const breaks = (/** @type {string} */ now) => brokenLines([released], [`engine: ${now}`]).length > 0;
  assert.equal(breaks('open(story: string, until?: number | null, limit?: number): Session'), false);
  assert.equal(breaks('open(text: string, until?: number | null, limit: number): any'), true);
  assert.equal(breaks('open(text: string, until: number | null): any'), true);
  assert.equal(breaks('open(text: string, until?: number): any'), true);
  assert.equal(breaks('open(text: number, until?: number | null): any'), true);
  assert.equal(breaks('open(text: string): any'), true);
  assert.equal(brokenLines(['engine: version(): string'], ['engine: version(): number']).length, 1);
});

test('a result may gain fields and values, but a field keeps its name and its type', () => {
  const fields = (/** @type {string} */ type) =>
    fieldLines((file) => (file.endsWith('view.ts') ? `export type T = ${type};` : ''));
  const released = fields('{ /** Its name; or not. */ a: string, b?: Array<number>, } | { "kind": "k", c: boolean, }');
  const broken = (/** @type {string} */ type) => brokenLines(released, fields(type));
  const variant = '{ "kind": "k", c: boolean, }';
  assert.deepEqual(broken(`{ b: Array<number>, d: null, a: string, } | ${variant} | "other"`), []);
  assert.deepEqual(broken(`{ a?: string, b?: Array<number>, } | ${variant}`), ['view: T.a: string']);
  assert.deepEqual(broken(`{ a: string, b?: Array<string>, } | ${variant}`), ['view: T.b?: Array<number>']);
  assert.deepEqual(broken('{ a: string, b?: Array<number>, c: boolean, } | { "kind": "k", }'), [
    'view: T[k].c: boolean',
  ]);
});

test('the module gives its stories as 0.1.0b did', () => {
  glue.initSync({ module: readFileSync('web/engine/engine_bg.wasm') });
  const name = 'replication_factor_one';
  const { summary, ...listing } =
    glue.stories().find((/** @type {{ name: string }} */ story) => story.name === name) ?? {};
  assert.deepEqual(listing, { name, title: 'Replication factor one', group: null });
  assert.ok(glue.storyText(name).startsWith(`# ${summary?.slice(0, 20)}`));
  assert.throws(() => glue.storyText('none'), { code: 'unknown-story' });
  assert.ok(glue.stories().length >= 86);
  const names = glue.stories().map((story) => `${story.name}.story`);
  assert.deepEqual(names.toSorted(), readdirSync('crates/scenario/stories').sort());
  assert.equal(names[0], 'the_life_of_a_batch.story');
  assert.equal(glue.stories().at(-1)?.group, 'What if Kafka did not …?');
  assert.match(glue.checkStory(glue.storyText(name)), /\S/);
});

test('the items of a list may gain fields under another name, but not lose any', () => {
  const period = ['view: Period.from: number', 'view: Period.to: number'];
  const released = ['view: Run.waits: Array<Period>', ...period];
  const now = ['view: Run.waits: Array<Wait>', ...period, 'view: Wait.from: number', 'view: Wait.longest: number'];
  assert.deepEqual(brokenLines(released, now), ['view: Run.waits: Array<Period>']);
  assert.deepEqual(brokenLines(released, [...now, 'view: Wait.to: number']), []);
});

const TYPES = `export type Row = { id: number, /** Its arrow. @internal */ arrow?: Arrow,
  cells: { [key in string]: Cell }, };
export type Arrow = { to: Tip, };
export type Tip = { x: number, };
export type Cell = Plain & { /** @internal */ id: string, };
export type Plain = { text: string, /** @internal */ width: number, };`;

test('internal types, fields, exports and methods are not recorded', () => {
  const glue = `/** @internal */
export function hint(): string;
export function open(): Session;
export class Session {
  /**
   * @internal
   */
  tour(position: number): number;
  end(): number;
}`;
  /** @type {Record<string, string>} */
  const sources = { 'view.ts': TYPES, 'engine.d.ts': glue };
  const lines = interfaceLines(
    (file) => sources[basename(file)] ?? (/json$/.test(file) ? readFileSync(file, 'utf8') : ''),
  );
  assert.deepEqual(
    lines.filter((line) => /^(engine|view):/.test(line)),
    [
      'engine: open(): Session',
      'engine: Session',
      'engine: Session.end(): number',
      'view: Row.id: number',
      'view: Row.cells: { [key in string]: Cell }',
      'view: Cell[Plain]',
      'view: Plain.text: string',
    ],
  );
});

test('a recorded result lacks the internal fields, but not public ones of the same name', () => {
  const rows = [{ id: 1, arrow: { to: 2 }, cells: { first: { id: 'a', text: 'A', width: 8 } } }];
  assert.deepEqual(withoutInternalFields([TYPES])(rows, 'Row'), [{ id: 1, cells: { first: { text: 'A' } } }]);
});
