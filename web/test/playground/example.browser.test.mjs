// @ts-check
// web/examples/three_logs.html, served in the way that its comment says.

import assert from 'node:assert/strict';
import { preview } from 'vite';
import { openPage } from '../browser/site.mjs';
import { onTestFinished, test } from '../browser/test.mjs';

test('the example keeps a record that was sent with acks=all, and loses one with acks=1', async ({ context }) => {
  const server = await preview({
    configFile: false,
    build: { outDir: 'web' },
    preview: { host: '127.0.0.1', port: 0 },
  });
  onTestFinished(() => server.close());
  // This clock belongs to the whole context, so the warm one would have to be replaced afterwards.
  const { page, problems } = await openPage(context);
  // A record is lost only if no fetch waits for it at the leader, so no real time may pass, even while the page loads.
  await page.clock.install({ time: 0 });
  await page.clock.pauseAt(3_600_000);
  await page.goto(`${server.resolvedUrls?.local[0]}examples/three_logs.html`);
  await page.getByText('Broker 1 (leader)').waitFor();
  /** @param {string} button @param {number} seconds */
  const pressAndWait = async (button, seconds) => {
    await page.getByRole('button', { name: button }).dispatchEvent('click');
    await page.clock.runFor(1000 * seconds);
  };
  const rows = () =>
    page.locator('#picture > g').evaluateAll((all) => all.map((row) => row.textContent.trim().replace(/\s+/g, ' ')));

  await pressAndWait('Send a record', 8);
  assert.deepEqual([await page.locator('.committed').count(), await page.locator('.fetch').count()], [6, 2]);

  await page.getByLabel('and wait for').selectOption('1');
  await pressAndWait('Send a record', 0.3);
  await pressAndWait('Crash broker 1', 14);
  assert.deepEqual(await rows(), ['Broker 1 (down) 1 2 3', 'Broker 2 (leader) 1 2', 'Broker 3 (follower) 1 2']);
  assert.equal(await page.locator('#status').textContent(), 'Leader: 2. In-sync replicas: 2, 3.');

  await pressAndWait('Start broker 1', 12);
  assert.equal((await rows())[0], 'Broker 1 (follower) 1 2');
  assert.equal(await page.locator('#results').textContent(), 'Sent: 3. Reported as successful: 3. Failed: 0. Lost: 1.');
  assert.deepEqual(problems, []);
});
