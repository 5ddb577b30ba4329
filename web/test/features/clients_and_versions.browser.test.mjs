// @ts-check
// The choices of the producer's client and of Kafka's version. What they change is tested in the crates.

import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { control, desktop, openTool } from '../browser/controls.mjs';
import { openPage, openSite, shown, waitForEngine } from '../browser/site.mjs';

const site = await openSite();
after(() => site.close());

test('the page names an older version, and What if runs the story on the newest', async () => {
  const { page, problems } = await openPage(site, desktop);
  await page.goto(`${site.address}?story=kafka_3_9_trusts_the_last_replica_after_a_power_loss`);
  await shown(page);
  await page.getByText('This cluster runs Kafka 3.9.').waitFor();
  await openTool(page, 'What if …?');
  await control(page, 'Kafka 4.3').click();
  await page.locator('.what-if-outcome').last().getByText('No record is lost or stored twice.').waitFor();
  await page.close();
  assert.deepEqual(problems, []);
});

test('the search takes the client from its code, and the version from its form', async () => {
  const { page, problems } = await openPage(site, desktop);
  await page.goto(site.address);
  await waitForEngine(page);
  await openTool(page, 'Would our settings lose a record?');
  await page.getByText('Paste a configuration').click();
  await page.locator('.check textarea').fill("p = confluent_kafka.Producer({'acks': 1})");
  await control(page, 'Check this text').click();
  await page.waitForURL(/acks=1&.*client=librdkafka/);
  await page.getByText('Client, version and failures').click();
  await control(page, '3.6').click();
  await page.getByText(/runs Kafka 3.6 .*client is librdkafka/).waitFor({ state: 'attached' });
  await page.close();
  assert.deepEqual(problems, []);
});

test('Your cluster answers for the chosen version and client', async () => {
  const { page, problems } = await openPage(site, desktop);
  await page.goto(site.address);
  await waitForEngine(page);
  await control(page, 'Your cluster').click();
  await control(page, 'Try an example').click();
  const answered = () => page.locator('.cluster[aria-busy=false] .headline').waitFor();
  await control(page, 'Weak spots').click();
  await page.getByRole('combobox', { name: 'Producer’s client' }).selectOption('librdkafka');
  await answered();
  await page.getByRole('combobox', { name: 'Version of Kafka' }).selectOption('3.9');
  await answered();
  await page.getByText('The producer uses librdkafka, which is not idempotent by default').waitFor();
  await control(page, 'Open on the stage').click();
  await page.getByText('This cluster runs Kafka 3.9.').waitFor();
  await page.close();
  assert.deepEqual(problems, []);
});
