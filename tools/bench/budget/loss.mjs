// @ts-check
// "Would our settings lose a record?": from opening the page to its first answer, and from the press on a setting to
// the whole answer, with the change and the incidents. The first press also starts the worker.

import { withSite } from './site.mjs';

/**
 * Each press changes the settings of the one before: the setting, its value, the settings then, and the answer.
 * @type {[string, string, string, string][]}
 */
const PRESSES = [
  ['min.insync.replicas', '2', 'the recommended settings', 'Keep'],
  ['Unclean leader election', 'true', 'min ISR 2, unclean election', 'Change one'],
  ['acks', '1', 'acks=1, unclean election', 'Change 2'],
  ['Unclean leader election', 'false', 'acks=1, min ISR 2', 'Change one'],
  ['acks', 'all', 'the recommended settings again', 'Keep'],
  ['min.insync.replicas', '3', 'min ISR 3', 'Change one'],
  ['Replication factor', '2', 'two replicas', 'Change 2'],
  ['Replication factor', '4', 'four replicas', 'Keep'],
];

/** Another build need not have the page. @param {import('../../budget.mjs').Build} build */
export async function figures(build) {
  if (!build.isOurs) return [];
  return withSite(build, [], async (site) => {
    const tab = await site.newTab();
    /** @type {import('./report.mjs').Figure[]} */
    const all = [];
    const time = async (/** @type {string} */ what, /** @type {() => Promise<unknown>} */ work) => {
      const start = performance.now();
      await work();
      const target = all.length === 0 ? '≤ 2,000 ms' : '≤ 300 ms';
      all.push({ what, value: performance.now() - start, unit: 'ms', target });
    };
    const answer = (/** @type {string} */ words) => tab.locator('.check-verdict h3').getByText(words).waitFor();
    await time('opening ?check', async () => {
      await tab.goto(`${site.address}?check`);
      await answer('Change one');
    });
    await tab.locator('.attack-stage .st-row').first().waitFor();
    for (const [name, value, what, words] of PRESSES) {
      const button = tab.getByRole('group', { name, exact: true }).getByRole('button', { name: value, exact: true });
      await time(what, async () => {
        await button.click();
        await answer(words);
      });
    }
    return all;
  });
}
