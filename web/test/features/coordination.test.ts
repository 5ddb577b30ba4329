// Controllers, groups and transactions in free play: what the caption and the stage say of them.

import { expect, it } from 'vitest';
import { labelOf, openFreePlay, type Page } from '../fixtures/page';
import { partsOf } from '../fixtures/shapes';

const sendRecord = (page: Page) => page.send({ kind: 'send-record', partition: 'orders-0' });

it('gets three controllers, which vote, go on without one and stop without two', async () => {
  const page = await openFreePlay();
  await page.choose({ kind: 'cluster' }, '3');
  await page.pressOnStage('Crash: controller 1');
  await page.until(() => /\bvote for me\b/.test(page.stageText('speech')));
  await page.untilText('#headline', /Controller [23] is the active controller/);
  await page.pressOnStage('Crash: controller 2');
  await page.untilText('#headline', /no majority/i);
  await sendRecord(page);
  await page.until(() => page.record(3, 3));
  await page.pressOnStage(/^Why\? The state/);
  expect(page.text('.why')).toContain('majority');
});

it('lets a member wait for a transaction, and 100 internal partitions leave the stage as it is', async () => {
  const page = await openFreePlay();
  const marks = () => page.stageText('mark');
  await page.choose({ kind: 'cluster' }, /^Add a group member/);
  await page.until(() => marks().includes('saved 3'));
  await page.choose({ kind: 'cluster' }, /^Add a transactional producer/);
  await page.untilText('#headline', 'has an open transaction');
  await sendRecord(page);
  await page.until(() => marks().includes('held by writer-1'));
  expect(marks()).toMatch(/member-1 (reads|at) 3/);
  expect(partsOf(page.shapes(), 'partition')).toHaveLength(1);
  expect(partsOf(page.shapes(), 'more').map(labelOf)).toEqual([expect.stringMatching(/^\+2\b/)]);
  await page.pressOnStage(/^Abort/);
  await page.until(() => /member-1 (reads|at) 5/.test(marks()));
  expect(page.record(1, 3)?.attributes?.['aria-label']).toContain('aborted transaction');
  expect(page.record(1, 4)?.attributes?.['aria-label']).toContain('abort marker');
});
