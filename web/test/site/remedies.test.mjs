// @ts-check
// Follows each remedy of the runbooks on seeded clusters that are not its figure. HIGHWATER_SEEDS=200 runs the first
// 200 seeds, and 17-17 one; `-t` selects causes. A failure prints its story.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { onTestFinished, test } from 'vitest';
import { parseOutline, stampOf, withTranslation } from '../../../extras/site/outline.mjs';
import { chosenSeeds } from '../engine/seeds.mjs';
import { startEngine } from '../fixtures/engine_in_node.mjs';
import { BROKER_INCIDENTS } from './remedies/broker_incidents.mjs';
import { CLIENT_INCIDENTS } from './remedies/client_incidents.mjs';
import { Cluster, Harm } from './remedies/cluster.mjs';
import { FIXED_INCIDENTS } from './remedies/fixed_incidents.mjs';
import { play } from './remedies/incident.mjs';
import { causes, Reader } from './remedies/reader.mjs';

const engine = startEngine();
const incidents = { ...BROKER_INCIDENTS, ...CLIENT_INCIDENTS, ...FIXED_INCIDENTS };
const SEEDS = chosenSeeds('HIGHWATER_SEEDS', 1);
/** The seeds that have failed an incident always run. @type {Record<string, number[]>} */
const ONCE_FAILED = { 'records-read-twice#5': [13] };
const MAX_SEEDS_TO_HARM = 40;

for (const [name, { figure, steps }] of causes) {
  if (figure === undefined) continue;
  const incident = incidents[name] ?? assert.fail(`${name} has a figure, so it needs an incident.`);
  const affectsQuorum = steps.some((step) => step.name === 'check-quorum') && !incident.cluster?.controllers;
  if (affectsQuorum) incidents[`${name}, on combined nodes`] = { ...incident, isCombined: true };
}

for (const [name, incident] of Object.entries(incidents)) {
  test(`${name}: the remedy ends the symptom, and does no harm that the page does not warn of`, () => {
    const cause = causes.get(name.replace(/,.*/, '')) ?? assert.fail('There is no such cause.');
    for (const seed of new Set([...SEEDS, ...(ONCE_FAILED[name] ?? [])])) {
      try {
        play(engine, incident, cause, seed);
      } catch (error) {
        throw new Error(`Seed ${seed}: ${Object(error).message}\n${Object(error).story}`, { cause: error });
      }
    }
  });
}

for (const { title, parts } of parseOutline(readFileSync('web/test/site/remedies/unsafe_advice.md', 'utf8')).slice(1)) {
  test(`${title}: unsafe advice is caught: ${parts.lead?.prose}`, () => {
    const incident = incidents[title] ?? assert.fail(title);
    for (let seed = 1; seed <= MAX_SEEDS_TO_HARM; seed++) {
      try {
        play(engine, incident, { steps: parts.remedy?.steps ?? [] }, seed);
      } catch (error) {
        if (!(error instanceof Harm)) throw error;
        if (new RegExp(`${parts.harm?.prose}`).test(error.message))
          return console.log(`Seed ${seed}: ${error.message}`);
      }
    }
    assert.fail('No seed shows the harm.');
  });
}

/** The first partition is too large to move under the throttle, and the second moves at once. */
const HALF_MOVED = `cluster brokers=4
  topic payments assignment=1,2/1,2
  topic audit assignment=3,4
  produce payments key=big{n} count=10 size=500KB partition=0
  produce payments key=small partition=1
  settle`;

for (const [name, { steps, undoSteps }] of causes) {
  const planning = steps.filter((step) => /^((list|add|replace)-replicas|write-plan)$/.test(step.name));
  const execute = steps.find((step) => step.name === 'execute-plan');
  if (planning.length === 0 || execute === undefined) continue;
  test(`${name}: the undo brings a running reassignment back to the saved replica lists`, () => {
    const cluster = new Cluster(engine, 1, { story: HALF_MOVED });
    onTestFinished(() => cluster.free());
    const lists = () => cluster.board.partitions.map(({ assigned }) => `${assigned}`);
    const before = lists();
    /** @type {Reader['byHand']} */
    const byHand = {
      'list-replicas'(reader, step) {
        cluster.terminal.write('moves.txt', reader.run(step).replaceAll('1,2', '3,2'));
      },
      'replace-replicas': (reader, step) => reader.run(step, 0, { brokers: '3,4' }),
    };
    const reader = new Reader(cluster, { broker: 1 }, byHand);
    reader.follow(planning);
    reader.run(execute, 0, { 'bytes-per-second': 100_000 });
    cluster.do('run until payments-1 reassigning=false', 'expect payments-0 reassigning=true');
    assert.notEqual(`${cluster.partition('payments-1').assigned}`, '1,2');
    reader.follow(undoSteps);
    assert.deepEqual(lists(), before);
    cluster.do('run 1s', 'expect payments-0 reassigning=false', 'expect b1 leader-throttle=none');
    assert.ok(cluster.records.every(({ fate }) => fate === 'committed'));
  });
}

test('a translation gives way to the English once that has changed', () => {
  const english = (/** @type {string} */ advice) => parseOutline(`## A\n\n### remedy\n\n#### go\n\n${advice}`);
  const stamps = english('Wipe it.').map(stampOf);
  const spanish = parseOutline(`## Á\n\n<!-- en: ${stamps} -->\n\n### remedy\n\n#### go\n\nBórralo.`);
  const shown = (/** @type {string} */ advice) =>
    withTranslation(english(advice), spanish)[0]?.parts.remedy?.steps[0]?.prose;
  assert.deepEqual(['Wipe it.', 'Keep it.'].map(shown), ['Bórralo.', 'Keep it.']);
});
