// @ts-check
// Compares every sweep of the examples and of the essay with single runs: at random moments, and on both sides of each
// boundary. A single run is an ordinary story, written here from the text and judged by the ledger's rows, so it shares
// no code with the sweep. HIGHWATER_MOMENTS sets the number of random moments for each bar.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { globSync } from 'tinyglobby';
import { test } from 'vitest';
import { seeded } from '../engine/random.mjs';
import { chosenCount } from '../engine/seeds.mjs';
import { startEngine } from '../engine/shipped.mjs';

/** @import { SweepReport } from '../../types/explain' */
/** @import { LedgerRow, StoryError } from '../../types/view' */

const RANDOM_MOMENTS = chosenCount('HIGHWATER_MOMENTS', 25);
const MAX_ROWS = 1_000;
const NOT_PLAYED = /^(say|focus|show|pace|expect|compare|mark)\b.*/gm;

const engine = startEngine();

/** Each story with a sweep, by where it is from. The translations of the essay differ only in their labels. */
function storiesWithSweeps() {
  const read = (/** @type {string} */ path) => readFileSync(path, 'utf8');
  const examples = globSync('crates/scenario/tests/sweeps/*.story').map((path) => ({ name: path, text: read(path) }));
  const fenced = [
    'docs/reference/story-language.md',
    'docs/embedding.md',
    ...globSync('extras/site/learn/essay.en.md'),
  ].flatMap((path) =>
    [...read(path).matchAll(/^```highwater.*\n([^`]*)^```/gm)].map(([, text = ''], index) => ({
      name: `${path}, story ${index + 1}`,
      text,
    })),
  );
  return [...examples, ...fenced].filter(({ text }) => /^sweep /m.test(text));
}

/** The story with the settings of a bar, and a plain wait in place of its `sweep` line. */
function singleStory(/** @type {string} */ text, /** @type {number} */ bar, /** @type {number} */ time) {
  const comparison = text.match(/^compare .*/gm)?.[bar]?.replace(/".*"/, '') ?? '';
  let story = text.replace(NOT_PLAYED, '').replace(/^sweep .*/m, `run ${time}us`);
  for (const [setting, key = ''] of comparison.matchAll(/(\S+)=\S+/g))
    story = story.replace(new RegExp(` ${key.replaceAll('.', '\\.')}=\\S+`, 'g'), ` ${setting}`);
  return story;
}

/** Plays a story, in which a wait that times out is as good as one that ends. @returns {LedgerRow[]} */
function ledgerAtEnd(/** @type {string} */ story) {
  try {
    const session = engine.open(story);
    const { rows } = session.ledgerAt(session.timeline(0).end.position, MAX_ROWS).ledger;
    session.free();
    return rows;
  } catch (thrown) {
    const { code, line } = /** @type {StoryError} */ (thrown);
    if (code !== 'never-happened' && code !== 'not-settled') throw thrown;
    const lines = story.split('\n');
    lines[line - 1] = `run ${lines[line - 1]?.match(/max=(\S+)/)?.[1] ?? '1min'}`;
    return ledgerAtEnd(lines.join('\n'));
  }
}

/** The table of outcomes in docs/reference/story-language.md. @param {LedgerRow[]} rows */
function outcomeOf(rows) {
  const isSuccess = (/** @type {LedgerRow} */ { result }) =>
    result.kind === 'acknowledged' || result.kind === 'unasked';
  const offsets = (/** @type {LedgerRow} */ { places }) =>
    places.filter(({ holds }) => holds).map(({ offset }) => offset);
  const isOvertaken = (/** @type {LedgerRow} */ row) =>
    rows.some(
      (later) =>
        later.producer === row.producer &&
        later.partition === row.partition &&
        later.n > row.n &&
        Number(offsets(later)[0]) < Number(offsets(row)[0]),
    );
  if (rows.some((row) => isSuccess(row) && row.fate === 'lost')) return 'lost';
  if (rows.some((row) => offsets(row).length > 1)) return 'duplicated';
  if (rows.some(isOvertaken)) return 'reordered';
  if (rows.some(({ result }) => result.kind === 'failed' || result.kind === 'timed-out')) return 'failed';
  return rows.every((row) => isSuccess(row) && row.fate === 'committed') ? 'safe' : 'undecided';
}

/** @returns {SweepReport} */
function reportOf(/** @type {string} */ text) {
  const sweep = engine.startSweep(text);
  assert.ok(sweep);
  while (!sweep.advance());
  const report = sweep.report();
  sweep.free();
  return report;
}

for (const { name, text } of storiesWithSweeps()) {
  test(`the sweep of ${name} agrees with single runs`, () => {
    const { bars, over, runs } = reportOf(text);
    const random = seeded(46);
    let singleRuns = 0;
    for (const [index, { label, moments, stretches }] of bars.entries()) {
      const boundaries = stretches.slice(1).flatMap(({ from }) => [from - 1, from]);
      // Half are even in time. The others are even among the distinct moments, which crowd where much happens.
      const anyTime = () => random(over + 1);
      const withinAnyMoment = () => {
        const moment = random(moments.length);
        const from = moments[moment] ?? 0;
        return from + random((moments[moment + 1] ?? over) - from);
      };
      const randomTimes = Array.from({ length: RANDOM_MOMENTS }, (_, n) => (n % 2 ? anyTime() : withinAnyMoment()));
      for (const time of [0, over, ...boundaries, ...randomTimes]) {
        const rows = ledgerAtEnd(singleStory(text, index, time));
        const stretch = stretches.findLast(({ from }) => from <= time);
        assert.equal(stretch?.outcome, outcomeOf(rows), `${label} at ${time} µs`);
        if (stretch.outcome === 'safe') {
          const wasRetried = Number(rows.find((row) => row.name === stretch.record)?.attempts) > 1;
          assert.equal(['retried', 'deduplicated'].includes(stretch.reason), wasRetried, `${label} at ${time} µs`);
        }
        singleRuns += 1;
      }
    }
    assert.ok(
      bars.some(({ stretches }) => stretches.length > 1),
      'the moment matters',
    );
    console.log(`${runs} runs in the sweep, ${singleRuns} single runs`);
  });
}
