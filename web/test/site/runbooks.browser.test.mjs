// @ts-check
// The runbooks as built. The build plays their stories, and fails if an `expect` line does not hold.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, test } from 'node:test';
import { runbookFiles } from '../../../site/runbooks/files.mjs';
import { desktop } from '../browser/controls.mjs';
import { openPage, openSite } from '../browser/site.mjs';

const site = await openSite();
after(() => site.close());
const top = site.siteAddress;

/** The markup of each cause. @param {string} path */
const causesAt = (path) =>
  readFileSync(`dist/${path}/index.html`, 'utf8').match(/<section class="cause">.*?<\/section>/gs) ?? [];

test('a runbook has an alert and several causes, each with a check, steps, a way back, and a run or a source', () => {
  for (const { name } of runbookFiles) {
    assert.match(readFileSync(`dist/runbooks/${name}/index.html`, 'utf8'), /id="alert".*class="copyable mbean"/s, name);
    const causes = causesAt(`runbooks/${name}`);
    assert.ok(causes.length >= 2, name);
    for (const cause of causes) {
      assert.match(cause, /How to tell.*class="copyable sh".*>What to do<.*data-step.*To undo/s, name);
      assert.match(
        cause,
        /How to tell.*Example output.*>What to do<.*say ended .*\nexpect |not model this cause/s,
        name,
      );
    }
  }
});

test('a translation has the same commands and output', () => {
  const code = (/** @type {string} */ path) =>
    causesAt(path)
      .join('')
      .match(/<pre.*?<\/pre>/gs);
  for (const language of ['es', 'zh']) {
    for (const { name } of runbookFiles)
      assert.deepEqual(code(`${language}/runbooks/${name}`), code(`runbooks/${name}`));
  }
});

test('the output is that of the run with its deciding field marked, and a newer flag names its version', () => {
  // Source: TopicCommand.PartitionDescription.printDescription.
  assert.match(`${causesAt('runbooks/offline-partition')[0]}`, /Leader: none\t<mark>Replicas: 3<\/mark>\tIsr: \t/);
  for (const path of ['runbooks/reassignment-stuck', 'errors/NETWORK_EXCEPTION'])
    assert.match(readFileSync(`dist/${path}/index.html`, 'utf8'), /--include-fenced-brokers.*\n.*Requires Kafka 4\.0/);
});

test('a figure plays without the engine, a command is copied, and a paste opens in Your cluster', async () => {
  const { page, problems } = await openPage(site, { ...desktop, permissions: ['clipboard-read', 'clipboard-write'] });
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
  assert.equal(new URL(tab.url()).searchParams.get('lang'), 'es');
  const stored = () => JSON.stringify([{ ...sessionStorage }, { ...localStorage }]);
  await tab.waitForFunction(() => JSON.stringify({ ...sessionStorage }).includes('parcels'));
  assert.doesNotMatch((await page.evaluate(stored)) + (await tab.evaluate(stored)), /hunter2/);
  assert.doesNotMatch([...requests].join(), /parcels/);
  assert.deepEqual(problems, []);
  await page.close();
});
