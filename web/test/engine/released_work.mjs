// @ts-check
// The files in web/test/fixtures/released_work: what a release's page kept in a browser, if any of that was new.

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';

/** @import { Page } from './page_in_node.mjs' */

export const WORK_FOLDER = 'web/test/fixtures/released_work';

/**
 * @typedef {object} ReleasedWork
 * @property {{ name: string, work: string, branches: { outcome: string | null, actTimes: number[] }[] }[]} tabs
 *   each tab's saved work, and its `visitBranches`
 * @property {Record<string, string>} paste the session storage after a paste
 * @property {string} progress
 * @property {string} progressLink
 */

/**
 * Stores the tabs that no earlier release has stored. The rest is small, and is kept whole if anything is new.
 * @param {string} release
 * @param {ReleasedWork} work
 */
export function writeNewWork(release, { tabs, ...rest }) {
  /** @type {ReleasedWork[]} */
  const earlier = readdirSync(WORK_FOLDER).map((file) => JSON.parse(readFileSync(`${WORK_FOLDER}/${file}`, 'utf8')));
  const known = new Set(earlier.flatMap(({ tabs, ...rest }) => [...tabs, rest]).map((part) => JSON.stringify(part)));
  const isNew = (/** @type {object} */ part) => !known.has(JSON.stringify(part));
  const stored = { tabs: tabs.filter(isNew), ...rest };
  // The file of a release is never replaced.
  if (stored.tabs.length > 0 || isNew(rest))
    writeFileSync(`${WORK_FOLDER}/${release}.json`, `${JSON.stringify(stored, null, 2)}\n`, { flag: 'wx' });
  return stored.tabs.length;
}

/** A browser's storage that keeps its values in `items`. @param {Record<string, string>} items */
export function storageOf(items) {
  return {
    getItem: (/** @type {string} */ key) => items[key] ?? null,
    setItem: (/** @type {string} */ key, /** @type {string} */ value) => void Object.assign(items, { [key]: value }),
    removeItem: (/** @type {string} */ key) => void delete items[key],
  };
}

/** What the page shows now, after a redo, and on each of its branches. @param {Page} page */
export async function visitBranches(page) {
  const describe = () => {
    const { branches, currentBranch } = page.store.state;
    const title = branches.find(({ id }) => id === currentBranch)?.title;
    return { id: currentBranch, title, time: page.shownRun.time, outcome: page.outcome, ...page.results };
  };
  const visited = [describe()];
  await page.send({ kind: 'what-if', whatIf: null });
  await page.send({ kind: 'redo' });
  visited.push(describe());
  for (const { id } of page.store.state.branches) {
    await page.send({ kind: 'switch-branch', branch: id });
    visited.push(describe());
  }
  return visited;
}
