// @ts-check
// `node web/test/engine/record_work.mjs RELEASE` stores what the last build keeps in a browser: the saved work of some
// tabs, a paste, the course's progress and the link that carries it. record_release.mjs runs it.

import assert from 'node:assert/strict';
import { share } from './page_in_node.mjs';
import {
  actAtRandom,
  challenges,
  compareAtRandom,
  PASTED_INPUT,
  SESSION_KINDS,
  startChallenge,
  startSending,
  startSession,
} from './random_sessions.mjs';
import { storageOf, visitBranches, writeNewWork } from './released_work.mjs';

const [release] = process.argv.slice(2);
assert.ok(release, 'usage: node web/test/engine/record_work.mjs RELEASE');

/** @type {import('./released_work.mjs').ReleasedWork['tabs']} */
const tabs = [];

/** @param {import('./page_in_node.mjs').Page} page @param {string} name */
async function recordTab(page, name) {
  const work = JSON.stringify(page.store.savedWork());
  tabs.push({ name, work, branches: await visitBranches(page) });
  page.store.close();
}

// Each tab has a named branch that was left by acting in the past, a selection, a draft, and an act to redo.
for (const kind of Object.keys(SESSION_KINDS)) {
  const page = await startSession(kind);
  await actAtRandom(page, kind);
  const { position, time, board } = page.shownRun;
  await actAtRandom(page, kind);
  await page.send({ kind: 'rename-branch', branch: page.store.state.currentBranch ?? 0, title: 'Première idée' });
  await page.send({ kind: 'go', position, time });
  for (let act = 0; act < 3; act++) await actAtRandom(page, kind);
  await page.send({ kind: 'undo' });
  await page.send({ kind: 'select', entity: { kind: 'broker', id: board.brokers[0]?.id ?? 1 } });
  await page.send({ kind: 'draft', change: { key: 'not sent yet', acks: '1' } });
  if (kind === 'free_play') await compareAtRandom(page);
  await recordTab(page, kind);
}

const sending = await startSending(2);
assert.equal(sending.store.act('crash b2'), null);
await sending.wait(12_000_000);
await recordTab(sending, 'keep_sending');

const localStorage = storageOf({});
const progress = new share.SavedProgress(() => localStorage, 'progress');
progress.record('three_copies', { done: true, answers: { first: true, second: false } });
for (const [index, level] of challenges().entries()) {
  const { page, challenge } = await startChallenge(level);
  assert.equal(page.store.act(challenge.solution), null);
  const text = page.store.read((run) => run.session.userActsText()) ?? '';
  assert.ok(page.results.isSolved, level.name);
  progress.record(level.name, { done: true, solutions: [{ text, moves: page.results.moves ?? 0 }] });
  if (index === 0) await recordTab(page, 'challenge');
  else page.store.close();
}

/** @type {Record<string, string>} */
const paste = {};
Object.assign(globalThis, { sessionStorage: storageOf(paste) });
share.saveInput(PASTED_INPUT.text, PASTED_INPUT.choices);

/** @type {import('./released_work.mjs').ReleasedWork} */
const stored = {
  tabs,
  paste,
  progress: localStorage.getItem('progress') ?? '',
  progressLink: `#progress.${await share.pack(share.writeProgress(progress.all))}`,
};
console.log(`saved tabs: ${writeNewWork(release, stored)} of ${tabs.length} stored`);
await share.close();
