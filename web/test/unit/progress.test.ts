// Progress in the course is never lost: not to another tab, another browser, damage or a newer version.

import { expect, test } from 'vitest';
import { mergeProgress, type Progress, progressOf, readProgress, SavedProgress } from '../../src/model/progress';

/** As version 1 stores it. A later version has to read this text. */
const VERSION_1 =
  '{"version":1,"levels":{"refused":{"done":true,"solutions":[{"text":"stop b2\\nstop b3","moves":2}],"answers":{}},' +
  '"gone":{"done":false,"solutions":[],"answers":{"who":true}}}}';

function browser(stored?: string) {
  const items = new Map(stored === undefined ? [] : [['key', stored]]);
  const storage = {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: (key: string, value: string) => void items.set(key, value),
    removeItem: (key: string) => void items.delete(key),
  };
  return { items, storage, openTab: () => new SavedProgress(() => storage, 'key') };
}

test('version 1 opens whole, and saving keeps levels that the course no longer has', () => {
  const { openTab } = browser(VERSION_1);
  openTab().record('new', { done: true });
  expect(openTab().all).toEqual({ ...JSON.parse(VERSION_1).levels, new: { done: true, solutions: [], answers: {} } });
});

test('two tabs do not undo each other', () => {
  const { openTab } = browser();
  const [one, other] = [openTab(), openTab()];
  one.record('a', { done: true });
  other.record('b', { done: true });
  expect(Object.keys(openTab().all)).toEqual(['a', 'b']);
});

test('merging keeps every solution, the shortest first, and every right answer', () => {
  const [short, long] = [
    { text: 'crash b1', moves: 1 },
    { text: 'crash b2\ncrash b1', moves: 2 },
  ];
  const one: Progress = { a: { done: true, solutions: [long], answers: { x: true, y: false } } };
  const other: Progress = { a: { done: false, solutions: [short, long], answers: { x: false, z: false } } };
  const both = { a: { done: true, solutions: [short, long], answers: { x: true, y: false, z: false } } };
  expect([mergeProgress(one, other), mergeProgress(other, one), mergeProgress(both, both)]).toEqual([both, both, both]);
});

test.each([
  ['newer', '{"version":2,"chapters":[]}'],
  ['damaged', VERSION_1.slice(0, -9)],
  ['damaged', ''],
  ['damaged', 'null'],
  ['damaged', '{"version":1,"levels":[]}'],
  ['damaged', '{"version":1,"levels":{"a":null}}'],
  ['damaged', '{"version":1,"levels":{"a":{"done":true,"solutions":[3],"answers":{}}}}'],
])('%s progress is left alone until it is set aside: %s', (problem, stored) => {
  const { items, openTab } = browser(stored);
  const tab = openTab();
  tab.record('a', { done: true });
  expect([tab.problem, [...items.values()]]).toEqual([problem, [stored]]);
  tab.setAside();
  expect([tab.problem, progressOf(openTab().all, 'a').done]).toEqual([null, true]);
  expect([...items.values()]).toContain(stored);
});

test('a browser that refuses to store says so, and the tab keeps the progress', () => {
  const { storage, openTab } = browser();
  storage.setItem = () => {
    throw new Error('quota');
  };
  const tab = openTab();
  tab.record('a', { done: true });
  expect([tab.problem, progressOf(tab.all, 'a').done]).toEqual(['refused', true]);
});

test("names of Object's own members are ordinary names", () => {
  const text = VERSION_1.replace('"refused"', '"__proto__"').replace('"gone"', '"constructor"');
  const merged = mergeProgress({}, readProgress(text) as Progress);
  expect(Object.keys(merged)).toEqual(['__proto__', 'constructor']);
  expect(progressOf({}, 'toString').done).toBe(false);
});
