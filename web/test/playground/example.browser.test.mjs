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

  await pressAndWait('Send a record', 6);
  assert.deepEqual([await page.locator('.committed').count(), await page.locator('.fetch').count()], [6, 2]);

  await pressAndWait('Cut the links between brokers', 4);
  await page.getByLabel('acks').selectOption('1');
  await pressAndWait('Send a record', 4);
  await pressAndWait('Crash broker 1', 12);
  assert.deepEqual(await rows(), ['Broker 1 offline 0 1 2', 'Broker 2 leader 0 1', 'Broker 3 follower 0 1']);
  assert.match(await status(), /Leader: 2\. In sync: 2, 3\. Record 2: acknowledged, lost\./);
  assert.equal(await page.locator('.lost').count(), 1);

  await pressAndWait('Cut the links between brokers', 1);
  await pressAndWait('Start broker 1', 8);
  assert.equal((await rows())[0], 'Broker 1 follower 0 1');

  // Back to after the send and before the crash, when the links were cut.
  await page.getByLabel('Rewind').fill('12000');
  await page.clock.runFor(100);
  assert.match(await status(), /^12 s\. Leader: 1\..*acknowledged, uncommitted/);
  assert.ok(await page.locator('#cut').isChecked());
  await pressAndWait('Cut the links between brokers', 8);
  assert.deepEqual(await rows(), ['Broker 1 leader 0 1 2', 'Broker 2 follower 0 1 2', 'Broker 3 follower 0 1 2']);
  assert.deepEqual(problems, []);
});
