// @ts-check
// A reader's way through a runbook.

import assert from 'node:assert/strict';
import { runbookFiles } from '../../../extras/site/runbooks/files.mjs';
import { laptop } from '../browser/controls.mjs';
import { addressOf, openPage } from '../browser/site.mjs';
import { site, test } from '../browser/test.mjs';

let top = '';
test.beforeAll(() => {
  top = site.siteAddress;
});

test('a runbook has its first command, and a table that leads to every cause, on a laptop’s first screen', async () => {
  const viewport = { width: 1366, height: 650 };
  const { page } = await openPage(site, { ...laptop, viewport, javaScriptEnabled: false });
  for (const { name } of runbookFiles) {
    await page.goto(`${top}runbooks/${name}/`);
    const { bottom, links, causes } = await page.evaluate(() => ({
      bottom: document.querySelector('.triage .tool-run + table')?.getBoundingClientRect().bottom,
      links: [...document.querySelectorAll('.triage td a')].map((link) => link.getAttribute('href')),
      causes: [...document.querySelectorAll('.cause > h2')].map(({ id }) => `#${id}`),
    }));
    assert.ok(Number(bottom) <= viewport.height, `${name}: the table ends at ${bottom} px`);
    assert.deepEqual(links, causes, name);
  }
  await page.close();
});

test('a figure plays without the engine, a command is copied, and a paste opens in Your cluster', async () => {
  const { page, problems } = await openPage(site, { ...laptop, permissions: ['clipboard-read', 'clipboard-write'] });
  const requests = new Set();
  page.on('request', (request) => requests.add(request.url()));
  await page.goto(`${top}es/runbooks/not-enough-replicas/`);
  const figure = page.locator('#figure-two-away');
  await figure.scrollIntoViewIfNeeded();
  await figure.getByRole('slider').press('End');
  await figure.locator('.figure-controls').getByText('B recibe el ack').filter({ visible: true }).waitFor();
  assert.doesNotMatch([...requests].join(), /\.wasm/);

  await page.getByRole('button', { name: 'Copiar' }).first().click();
  await page.getByRole('button', { name: 'Copiado' }).waitFor();
  assert.equal(
    await page.evaluate(() => navigator.clipboard.readText()),
    'kafka-topics.sh --bootstrap-server localhost:9092 --describe --topic <topic>',
  );

  const listing = 'Topic: parcels Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: 1';
  await page.locator('#paste').fill(`${listing}\nssl.key.password=hunter2`);
  page.context().on('request', (request) => requests.add(request.url()));
  const opened = page.waitForEvent('popup');
  await page.getByRole('button', { name: 'Abrir en Tu clúster' }).click();
  const tab = await opened;
  await tab.locator('.cluster-page').getByText('parcels').first().waitFor();
  assert.equal((await addressOf(tab)).searchParams.get('lang'), 'es');
  const stored = () => JSON.stringify([{ ...sessionStorage }, { ...localStorage }]);
  await tab.waitForFunction(() => JSON.stringify({ ...sessionStorage }).includes('parcels'));
  assert.doesNotMatch((await page.evaluate(stored)) + (await tab.evaluate(stored)), /hunter2/);
  assert.doesNotMatch([...requests].join(), /parcels/);
  assert.deepEqual(problems, []);
  await page.close();
});
