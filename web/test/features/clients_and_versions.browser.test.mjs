// @ts-check
// The choices of the producer's client and of Kafka's version. What they change is tested in the crates.

import assert from 'node:assert/strict';
import { control, laptop, openTool } from '../browser/controls.mjs';
import { openPage, waitForEngine } from '../browser/site.mjs';
import { site, test } from '../browser/test.mjs';

test('the search takes the client from its code, and the version from its form', async () => {
  const { page, problems } = await openPage(site, laptop);
  await page.goto(site.address);
  await waitForEngine(page);
  await openTool(page, 'Would our settings lose a record?');
  await page.getByText('Paste a configuration', { exact: true }).click();
  await page.locator('.check textarea').fill("p = confluent_kafka.Producer({'acks': 1})");
  await control(page, 'Check this text').click();
  await page.waitForURL(/acks=1&.*client=librdkafka/);
  await page.getByText('Client and version').click();
  await control(page, '3.6').click();
  await page.getByText('The search assumes Kafka 3.6, with the librdkafka producer.').waitFor({ state: 'attached' });
  await page.waitForURL(/acks=1&.*client=librdkafka&kafka=3\.6/);
  await page.close();
  assert.deepEqual(problems, []);
});
