// @ts-check
// What a release kept in a browser opens whole: a tab's saved work, its paste, the course's progress and its link.

import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { afterAll, test } from 'vitest';
import * as planner from '../../engine/planner.js';
import { challengeLevels, openChallenge } from '../engine/course_player.mjs';
import { engine, Page, share } from '../engine/page_in_node.mjs';
import { storageOf, visitBranches, WORK_FOLDER } from '../engine/released_work.mjs';

afterAll(() => share.close());

/**
 * By release: the challenges that were won there by one move, and now need a second.
 * @type {Record<string, string[]>}
 */
const CHANGED_CHALLENGES = {
  '0.1.0c': ['three_copies', 'survive_a_crash', 'any_one_zone', 'two_sites', 'two_leaders', 'who_may_lead'],
};

/**
 * The outcome digests that a correction has changed.
 * @type {Record<string, string>}
 */
const CORRECTED_OUTCOMES = {
  // In pasted_cluster, broker 13 has just restarted. It loads its logs before it has registered, so the outcome is the
  // one that the releases recorded for the branch without the crash.
  aacc0bcb41e16e65: 'dc99bbb89cc61011',
  // In capacity, a new producer asks another broker for metadata, and so finds the last leader before the branch ends.
  ad94e7e1d9ebf1d3: '00771744cc903d80',
};
/**
 * The times of acts that a correction has changed. The act follows a message that now takes another route.
 * @type {Record<number, number>}
 */
const CORRECTED_TIMES = { 2236509: 2236848 };

for (const file of readdirSync(WORK_FOLDER)) {
  const release = file.replace('.json', '');
  /** @type {import('../engine/released_work.mjs').ReleasedWork} */
  const { tabs, paste, progress, progressLink } = JSON.parse(readFileSync(`${WORK_FOLDER}/${file}`, 'utf8'));

  for (const { name, work: storedWork, branches } of tabs) {
    test(`${release}: every branch of a tab with ${name} comes back`, async () => {
      const work = JSON.parse(storedWork);
      assert.ok(share.isSavedWork(work));
      const page = new Page();
      await page.restore(work);
      const { selected, draft, whatIf, problem } = page.store.state;
      // Releases up to 0.13.0 stored these in `view`.
      const chosen = work.branches.all.find(({ id }) => id === work.branches.current)?.left?.choices ?? work.view;
      assert.deepEqual([selected, draft.key, whatIf], [chosen.selected, chosen.draft?.key, work.view.whatIf]);
      assert.equal(problem, null);
      const corrected = branches.map((it) => ({
        ...it,
        outcome: CORRECTED_OUTCOMES[it.outcome ?? ''] ?? it.outcome,
        actTimes: it.actTimes.map((time) => CORRECTED_TIMES[time] ?? time),
      }));
      assert.deepEqual(await visitBranches(page), corrected);
      page.store.close();
    });
  }

  test(`${release}: the paste of a tab is read, with its choices`, () => {
    Object.assign(globalThis, { sessionStorage: storageOf(paste) });
    const stored = JSON.parse(Object.values(paste)[0] ?? '');
    const { text, choices } = share.loadSavedInput() ?? assert.fail('the paste is gone');
    assert.equal(text, stored.text);
    assert.deepEqual({ ...choices, ...stored.choices }, choices);
    planner.initSync({ module: readFileSync('web/engine/planner_bg.wasm') });
    const { setup } = JSON.parse(new planner.Planner(text, JSON.stringify(choices)).answer('{"kind":"health"}'));
    assert.match(setup, /invoices/);
  });

  test(`${release}: the progress and its link are read`, async () => {
    const { levels } = JSON.parse(progress);
    const saved = new share.SavedProgress(() => storageOf({ progress }), 'progress');
    assert.deepEqual([saved.problem, saved.all], [null, levels]);
    const unpacked = await share.unpack(progressLink.replace('#progress.', ''));
    assert.deepEqual('text' in unpacked && share.readProgress(unpacked.text), levels);
  });

  test(`${release}: each stored solution still wins, or the page knows that its challenge has changed`, async () => {
    /** @type {import('../../features/course/progress').Progress} */
    const levels = JSON.parse(progress).levels;
    const outdated = [];
    for (const [name, { solutions }] of Object.entries(levels)) {
      for (const solution of solutions) {
        const level = challengeLevels.find((level) => level.name === name) ?? assert.fail(`no challenge ${name}`);
        const { play } = await openChallenge(level, [solution]);
        if (play.ownSolution === undefined) outdated.push(name);
        else {
          const session = engine.open(level.text ?? '', play.ownSolution);
          const verdict = session.judge(session.timeline(0).end.position);
          assert.deepEqual([name, verdict?.solvedAt !== null, verdict?.moves], [name, true, solution.moves]);
          session.free();
        }
        play.context.store.close();
      }
    }
    assert.deepEqual(outdated, CHANGED_CHALLENGES[release] ?? []);
  });
}
