// @ts-check
// The longest task of the page's thread, in processor time, from loading a page with a long story to its first picture.

import { element, traced, withSite } from './site.mjs';
import { singleRecords } from './stories.mjs';

/** @param {import('../budget.mjs').Build} build */
export const figures = (build) =>
  withSite(build, [], async (site) => {
    const all = [];
    // Another build may need minutes for the larger size.
    for (const records of build.isOurs ? [6000, 60_000] : [6000]) {
      const tab = await site.newTab();
      // Unlike the scheduler's own event, this one includes the microtasks that follow a task.
      const tasks = await traced(site, tab, ['disabled-by-default-devtools.timeline'], 'RunTask', async () => {
        await tab.goto(site.hosting(element(singleRecords(records))));
        await tab.locator('.time-bar').waitFor();
        await tab.waitForTimeout(300);
      });
      await tab.close();
      all.push(
        { what: `opening ${records} single records, all tasks`, value: tasks.reduce((a, b) => a + b), unit: 'ms' },
        {
          what: `opening ${records} single records, longest task`,
          value: Math.max(...tasks),
          unit: 'ms',
          target: '≤ 100 ms',
        },
      );
    }
    return all;
  });
