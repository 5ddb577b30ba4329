// The produce form sends what it shows, or says why it cannot.

import { expect, it } from 'vitest';
import { playFor } from '../fixtures/animation_frames';
import { FIRST_STORY, openPage, type Page } from '../fixtures/page';

async function openForm(): Promise<Page> {
  const page = await openPage(FIRST_STORY);
  await page.openTab('Produce');
  return page;
}

/** Runs a story with these topics, as the editor does. */
async function runWith({ store }: Page, topics: string): Promise<void> {
  const text = `cluster brokers=3\n${topics}\nproducer shop\nbegin\nrun 1s\n`;
  await store.rerun({ text, userActsText: '' }, { name: null, title: '', summary: '' }, 'begin');
}

const send = (page: Page) => page.press('Send', '.produce');
const error = (page: Page) => page.text('.produce [role=alert]');

it.each([
  ['0', 'With acks=0, brokers send no acknowledgement'],
  ['1', 'once the leader had written it (acks=1)'],
  ['all', 'once every in-sync replica had it (acks=all)'],
])('appends a record with acks=%s, whose producer is told what that promises', async (acks, told) => {
  const page = await openForm();
  await page.fill('Key', 'ord-7');
  await page.fill('Value', 'a "quoted" value');
  await page.press('0', '.produce .partition');
  await page.press(acks, '.produce .acks .choices');
  await send(page);
  expect(page.value('Key')).toBe('ord-8');
  expect(page.storyText).toContain('produce orders.placed key=ord-7 value="a \\"quoted\\" value" partition=0');
  await page.openTab('Events');
  await page.untilText('.log', told);
  await page.untilText('.log', 'appended record ord-7 (offset 42).');
});

it('aims at a topic and partition of the run on screen', async () => {
  const page = await openForm();
  await page.press('1', '.produce .partition');
  await runWith(page, 'topic orders.placed partitions=1');
  await send(page);
  expect(page.storyText).toMatch(/\nproduce orders\.placed key=\S+ value=\S+ acks=all/);

  await runWith(page, 'topic invoices\ntopic orders');
  expect([page.text('#produce-title'), page.value('Topic')]).toEqual(['Produce to invoices', 'invoices']);
  await send(page);
  expect(page.storyText).toContain('\nproduce invoices ');

  await page.press(/^Go to “original”/);
  expect(page.text('#produce-title')).toBe('Produce to orders.placed');
});

it('keeps a partition that is typed while the run plays, and rejects one that is no number', async () => {
  const page = await openForm();
  await runWith(page, 'topic orders partitions=20 replication-factor=3');
  await send(page);
  await page.fill('Partition', '7');
  expect(page.store.state.playing).toBe('forwards');
  playFor(2000);
  await send(page);
  expect(page.storyText).toContain(' partition=7 ');
  for (const wrong of ['p7', 'orders-4', '20']) {
    await page.fill('Partition', wrong);
    await send(page);
    expect(error(page)).toContain(wrong);
    expect(page.value('Partition')).toBe(wrong);
  }
});

it('counts keys on with their leading zeros', async () => {
  const page = await openForm();
  await page.fill('Key', 'order-008');
  await page.fill('Number of records', '3');
  await send(page);
  expect(page.value('Key')).toBe('order-011');
  await page.openTab('Events');
  await page.untilText('.log', /got an acknowledgement for .* \(offset/);
  await page.openTab('Ledger');
  expect(page.buttons('.ledger')).toEqual(expect.arrayContaining(['order-008', 'order-009', 'order-010']));
});

it('sends long text whole or rejects it, and takes a header with a blank', async () => {
  const page = await openForm();
  const key = 'k'.repeat(300);
  const value = 'v'.repeat(1500);
  expect(page.all('.produce [maxlength]'), 'a browser would cut the text').toEqual([]);
  await page.fill('Key', key);
  await page.fill('Value', value);
  await page.fill('Headers', 'by:a b');
  await send(page);
  expect(page.storyText).toContain(`key=${key} value=${value} headers="by:a b"`);
  await page.fill('Value', 'v'.repeat(300_000));
  await send(page);
  expect(error(page)).toMatch(/at most \d+/);
  expect(page.value('Value')).toHaveLength(300_000);
});

it('says where a key leads, and sends many records with headers at a rate', async () => {
  const page = await openForm();
  // Kafka's own vectors: murmur2 of 21 is -973932308, of abc 479470107; the sign goes, the rest is taken modulo 2.
  for (const [partition, key] of ['21', 'abc'].entries()) {
    await page.fill('Key', key);
    expect(page.text('.produce')).toContain(`Goes to partition ${partition}, chosen by the key's murmur2 hash.`);
  }
  await page.fill('Key', 'ord-7');
  await page.fill('Number of records', '3');
  await page.fill('Per second', '100');
  await page.fill('Headers', 'source:test');
  await send(page);
  expect(page.storyText).toContain(
    'produce orders.placed key="ord-{n}" first=7 value=OrderPlaced headers=source:test count=3 rate=100 acks=all',
  );
  expect(page.value('Key')).toBe('ord-10');
  expect(page.headline).toContain('Your 3 records are sent to orders.placed with acks=all, one every 10 ms.');
  await page.fill('Number of records', 'many');
  await send(page);
  expect(error(page)).toContain('cannot read many');
  expect(page.value('Number of records')).toBe('many');
});
