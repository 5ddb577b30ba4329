// @ts-check
// Follows each remedy of the runbooks on seeded clusters that are not its figure. HIGHWATER_SEEDS=200 runs the first
// 200 seeds, and 17-17 one; `--test-name-pattern` selects causes. A failure prints its story.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { parseOutline, stampOf, withTranslation } from '../../../site/outline.mjs';
import { startEngine } from '../fixtures/engine_in_node.mjs';
import { BROKER_INCIDENTS } from './remedies/broker_incidents.mjs';
import { CLIENT_INCIDENTS } from './remedies/client_incidents.mjs';
import { Harm } from './remedies/cluster.mjs';
import { FIXED_INCIDENTS } from './remedies/fixed_incidents.mjs';
import { play } from './remedies/incident.mjs';
import { causes } from './remedies/reader.mjs';

const engine = startEngine();
const incidents = { ...BROKER_INCIDENTS, ...CLIENT_INCIDENTS, ...FIXED_INCIDENTS };
const [last = 1, first = 1] = (process.env.HIGHWATER_SEEDS ?? '1').split('-').map(Number).reverse();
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
    for (let seed = first; seed <= last; seed++) {
      try {
        play(engine, incident, cause, seed);
      } catch (error) {
        throw new Error(`Seed ${seed}: ${Object(error).message}\n${Object(error).story}`, { cause: error });
      }
    }
  });
}

for (const { title, parts } of parseOutline(readFileSync('web/test/site/remedies/unsafe_advice.md', 'utf8')).slice(1)) {
  test(`${title}: unsafe advice is caught: ${parts.lead?.prose}`, (context) => {
    const incident = incidents[title] ?? assert.fail(title);
    for (let seed = 1; seed <= MAX_SEEDS_TO_HARM; seed++) {
      try {
        play(engine, incident, { steps: parts.remedy?.steps ?? [] }, seed);
      } catch (error) {
        if (!(error instanceof Harm)) throw error;
        if (new RegExp(`${parts.harm?.prose}`).test(error.message))
          return context.diagnostic(`Seed ${seed}: ${error.message}`);
      }
    }
    assert.fail('No seed shows the harm.');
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
