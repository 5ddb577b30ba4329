// @ts-check
// web/examples/three_logs.html, served in the way that its comment says.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { preview } from 'vite';
import { openPage, openSite } from '../browser/site.mjs';

test('the example replicates a record, and keeps it when the leader crashes', async (context) => {
  const server = await preview({
    configFile: false,
    build: { outDir: 'web' },
    preview: { host: '127.0.0.1', port: 0 },
  });
  const site = await openSite();
  context.after(() => site.close().then(() => server.close()));
  const { page, problems } = await openPage(site);
  await page.goto(`${server.resolvedUrls?.local[0]}examples/three_logs.html`);
  await page.getByText('Broker 1 (leader)').waitFor();

  await page.getByRole('button', { name: 'Send a record' }).click();
  await page.locator('.committed').nth(2).waitFor();
  await page.getByRole('button', { name: 'Crash the leader' }).click();
  await page.getByText('Broker 2 (leader)').waitFor();

  // The rows are replaced on every tick, so they are read through the table, which stays.
  const rows = await page
    .locator('#logs')
    .evaluate((table) =>
      [...table.querySelectorAll('tr')].map((row) => [...row.cells].map((cell) => cell.textContent).join(' ')),
    );
  assert.deepEqual(rows, ['Broker 1 (down) 1', 'Broker 2 (leader) 1', 'Broker 3 (follower) 1']);
  assert.equal(await page.locator('#status').textContent(), 'In-sync replicas: 2, 3');
  assert.deepEqual(problems, []);
});
