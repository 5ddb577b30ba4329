// @ts-check
// web/examples/three_logs.html, as the site and the package have it. It imports the library as a plain module.

import assert from 'node:assert/strict';
import { openPage } from '../browser/site.mjs';
import { site, test } from '../browser/test.mjs';

test("the example's instructions lose a record at a slow pace, and rewinding saves it", async ({ context }) => {
  // This clock belongs to the whole context, so the warm one would have to be replaced afterwards.
  const { page, problems } = await openPage(context);
  await page.clock.install({ time: 0 });
  await page.clock.pauseAt(3_600_000);
  await page.goto(`${site.address}three_logs.html`);
  await page.locator('#brokers button').first().waitFor();
  /** @param {string} name @param {number} seconds */
  const pressAndWait = async (name, seconds) => {
    await page.getByText(name, { exact: true }).dispatchEvent('click');
    await page.clock.runFor(1000 * seconds);
  };
  const rows = () =>
    page.locator('#picture > g').evaluateAll((all) => all.map((row) => row.textContent.trim().replace(/\s+/g, ' ')));
  const status = async () => (await page.locator('#status').textContent()) ?? '';

  await pressAndWait('Send a record', 8);
  assert.deepEqual([await page.locator('rect.committed').count(), await page.locator('.fetch').count()], [8, 3]);

  await pressAndWait('Cut the links between brokers', 4);
  await page.getByLabel('acks').selectOption('1');
  await pressAndWait('Send a record', 4);
  await pressAndWait('Crash broker 1', 12);
  assert.deepEqual(await rows(), [
    'Broker 1 offline A B C',
    'Broker 2 leader A B',
    'Broker 3 follower, fetching 2 A B',
    'Consumer fetching 2 A B',
  ]);
  assert.match(await status(), /Leader: 2\. In sync: 2, 3 \(the minimum is 2\)\. Record C: acknowledged, lost\./);
  assert.equal(await page.locator('.lost').count(), 1);

  await pressAndWait('Cut the links between brokers', 1);
  await pressAndWait('Start broker 1', 8);
  assert.equal((await rows())[0], 'Broker 1 follower, fetching 2 A B');

  // Back to after the send and before the crash, when the links were cut.
  await page.getByLabel('Rewind').fill('14000');
  await page.clock.runFor(100);
  assert.match(await status(), /^14 s\. Leader: 1\..*acknowledged, uncommitted/);
  assert.ok(await page.locator('#cut').isChecked());
  // On these slow links, TCP next retransmits about 5 s later.
  await pressAndWait('Cut the links between brokers', 12);
  assert.deepEqual(await rows(), [
    'Broker 1 leader A B C',
    'Broker 2 follower, fetching 3 A B C',
    'Broker 3 follower, fetching 3 A B C',
    'Consumer fetching 3 A B C',
  ]);

  // Below the minimum, a record that every in-sync replica has is not committed, so the consumer doesn't get it.
  await pressAndWait('Crash broker 2', 0);
  await pressAndWait('Crash broker 3', 12);
  await pressAndWait('Send a record', 4);
  assert.match(await status(), /In sync: 1 \(below the minimum of 2\)\. Record D: acknowledged, uncommitted/);
  assert.equal((await rows())[3], 'Consumer fetching 3 A B C');
  assert.deepEqual(problems, []);
});
