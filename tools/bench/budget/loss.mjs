// @ts-check
// "Would our settings lose a record?": from opening the page to its first answer, and from the press on a setting to
// the whole answer, with the change and the incidents.

import { timeToText, withSite } from './site.mjs';
import { useSlowLine } from './start.mjs';

/** @import { Site } from './site.mjs' */

const VERDICT = '.check-verdict h3:not([data-tone=busy])';

/**
 * Each press changes the settings of the one before: the setting, its value, the settings then, and the answer.
 * @type {[string, string, string, string][]}
 */
const PRESSES = [
  ['min.insync.replicas', '2', 'the recommended settings', 'No problem'],
  ['Unclean leader election', 'true', 'min ISR 2, unclean election', 'Change one'],
  ['acks', '1', 'acks=1, unclean election', 'Change 2'],
  ['Unclean leader election', 'false', 'acks=1, min ISR 2', 'Change one'],
  ['acks', 'all', 'the recommended settings again', 'No problem'],
  ['min.insync.replicas', '3', 'min ISR 3', 'Change one'],
  ['Replication factor', '2', 'two replicas', 'Change 2'],
  ['Replication factor', '4', 'four replicas', 'No problem'],
];

/** Another build may give other answers, so only its loading counts. @param {import('../../budget.mjs').Build} build */
export const figures = (build) =>
  withSite(build, [], async (site) => [...(await firstAnswers(site)), ...(build.isOurs ? await presses(site) : [])]);

/** The answer for the defaults is recorded, and any other needs the worker's module. @param {Site} site */
async function firstAnswers(site) {
  /** @param {string} query @param {boolean} isSlow */
  const open = async (query, isSlow) => {
    const tab = await site.newTab();
    if (isSlow) await useSlowLine(tab);
    await tab.goto(site.address + query, { waitUntil: 'commit' });
    const time = await tab.waitForFunction(
      (verdict) =>
        document.querySelector('highwater-playground')?.shadowRoot?.querySelector(verdict) && performance.now(),
      VERDICT,
      { polling: 20 },
    );
    const value = Number(await time.jsonValue());
    await tab.close();
    return { what: `opening ${query}${isSlow ? ', 4× CPU, 1.6 Mbit/s' : ''}`, value, unit: 'ms' };
  };
  // The first visit starts the browser's processes and has the server compress the files.
  await open('?check&acks=1', false);
  return [await open('?check', false), await open('?check', true), await open('?check&acks=1', true)];
}

/** @param {Site} site */
async function presses(site) {
  const tab = await site.newTab();
  await tab.goto(`${site.address}?check`);
  await tab.locator('.attack-stage .st-row').first().waitFor();
  const all = [];
  for (const [name, value, what, words] of PRESSES) {
    // A reader looks at each answer before the next press.
    await tab.waitForTimeout(1000);
    const button = tab.getByRole('group', { name, exact: true }).getByRole('button', { name: value, exact: true });
    const [time = Number.NaN] = await timeToText(button, VERDICT, [words]);
    all.push({ what, value: time, unit: 'ms', target: '≤ 300 ms' });
  }
  return all;
}
