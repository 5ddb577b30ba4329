// Your cluster with 500 partitions on 12 brokers: the time from a click to its answer, and the page's longest task meanwhile.

import { element, engineReady, traced, withSite } from './site.mjs';

/** Every broker follows every other one, and a few replicas are late. */
function described() {
  const rows = Array.from({ length: 500 }, (_, n) => {
    const round = Math.floor(n / 12);
    const ids = [n, n + 1 + (round % 11), n + 1 + ((round + 1) % 11)].map((id) => id % 12);
    return `Topic: t${n % 20} Partition: ${Math.floor(n / 20)} Leader: ${ids[0]} Replicas: ${ids} Isr: ${ids.slice(0, n % 97 ? 3 : 2)}`;
  });
  return Buffer.from(['min.insync.replicas=2', ...rows].join('\n'));
}

/** Another build need not have Your cluster. @param {import('../budget.mjs').Build} build */
export const figures = async (build) => (build.isOurs ? withSite(build, [], measure) : []);

/** @param {import('./site.mjs').Site} site */
async function measure(site) {
  const tab = await site.newTab();
  const press = (/** @type {string} */ name) => () => tab.getByRole('button', { name, exact: true }).click();
  await tab.goto(site.hosting(element('cluster brokers=1\ntopic t\nbegin')));
  await engineReady(tab);
  await press('Your cluster')();
  const actions = {
    'reading, and a verdict for each broker': () =>
      tab.locator('.entry input').setInputFiles({ name: 'topics.txt', mimeType: 'text/plain', buffer: described() }),
    'one restart': press('What if? (broker 1)'),
    'one crash': press('Crash'),
    'the rolling restart': press('Plan all restarts'),
  };
  /** @type {import('./report.mjs').Figure[]} */
  const all = [];
  const tasks = await traced(site, tab, ['toplevel'], 'ThreadControllerImpl::RunTask', async () => {
    for (const [what, act] of Object.entries(actions)) {
      const start = performance.now();
      await act();
      await tab.locator('.room[aria-busy=false] .headline').waitFor();
      all.push({ what: `500 partitions, ${what}`, value: performance.now() - start, unit: 'ms', target: '≤ 2,000 ms' });
    }
  });
  return [...all, { what: 'longest task of the page', value: Math.max(...tasks), unit: 'ms', target: '≤ 100 ms' }];
}
