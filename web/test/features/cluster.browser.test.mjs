// Your cluster as an operator uses it: pastes and files, what is in sight, the worker, and what is stored.
// your_cluster.test.ts has what its controls change.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import axe from 'axe-core';
import { addressOf, of, openEmbed, shown, withPage } from '../browser/site.mjs';
import { site, test } from '../browser/test.mjs';

/** @typedef {import('playwright-core').Page} Page */
/** @typedef {import('playwright-core').Locator} Locator */

const laptop = { viewport: { width: 1366, height: 650 }, permissions: ['clipboard-read', 'clipboard-write'] };
/** @param {string} file */
const form = (file) => readFileSync(`extras/operator/paste/tests/forms/${file}`, 'utf8');
/** Broker 3 is late in billing-1 only. */
const cluster = `k1:9092 (id: 1 rack: east)
k2:9092 (id: 2 rack: east)
k3:9092 (id: 3 rack: west)
k4:9092 (id: 4 rack: west)
Topic: billing PartitionCount: 2 ReplicationFactor: 3 Configs: min.insync.replicas=2
Topic: billing Partition: 0 Leader: 4 Replicas: 4,3,1 Isr: 4,1,3
Topic: billing Partition: 1 Leader: 1 Replicas: 1,3,2 Isr: 1,2\n`;

/** @param {Page} page */
const answered = (page) => page.locator('.cluster[aria-busy=false] .headline').waitFor();
/** @param {Page} page @param {string} name */
const button = (page, name) => page.getByRole('button', { name, exact: true }).first();

/** @param {Page} page @param {string} text */
async function paste(page, text) {
  await page.evaluate((text) => navigator.clipboard.writeText(text), text);
  await page.keyboard.press('ControlOrMeta+V');
  await answered(page);
}

/** Fails unless the element is seen without scrolling. @param {Locator} locator */
async function inSight(locator) {
  const share = await locator.evaluate(
    (element) =>
      new Promise((resolve) => new IntersectionObserver(([seen]) => resolve(seen?.intersectionRatio)).observe(element)),
  );
  assert.ok(share > 0.9, `${locator} is out of sight`);
  return locator;
}

test('operators get their answers from a paste and at most two clicks', async () => {
  const whatIf = (/** @type {number} */ id) => `What if? (broker ${id})`;
  const moving = 'Topic: t Partition: 0 Leader: 1 Replicas: 3,2,1 Isr: 1,2 Adding Replicas: 3 Removing Replicas: 1';
  const filtered = form('02-4x-filter-rows-without-header.txt');
  /** @type {[question: string, pasted: string, clicks: string[], answer: string][]} */
  const questions = [
    ['may I restart this broker?', cluster, [whatIf(4)], 'May I restart broker 4 now? Yes, if'],
    ['does a leader change?', cluster, [whatIf(4)], '1 partition would get a new leader'],
    [
      'why does the operator not roll my broker?',
      form('17-strimzi-roller.txt'),
      [whatIf(1)],
      'because broker 7 seems to be down',
    ],
    [
      'may I once the follower has caught up?',
      cluster,
      [whatIf(2), 'Mark caught up (broker 3)'],
      'broker 2 now? Yes, if',
    ],
    ['what if a rack fails?', cluster, ['Rack west fails'], 'billing-0 would reject new writes'],
    [
      'can a crash lose records?',
      form('18-shrink-log-line.txt'),
      [whatIf(0), 'Crash'],
      'orders-0 may lose acknowledged',
    ],
    [
      'what if it never returns?',
      form('11-3x-padded-missing-broker.txt'),
      [whatIf(100), 'Gone for good'],
      'No replica of walls-1 is left',
    ],
    ['why is there no leader?', form('01-4x-tabs-offline-rows.txt'), [], 'brokers 12 and 13 are down'],
    ['why are writes refused?', form('19-docker-compose-prefix.txt'), [], "orders-0 can't accept writes with acks=all"],
    ['in which order do I restart?', cluster, ['Plan all restarts'], 'Restart 3, 4, 1, 2, one at a time'],
    ['will this move end?', moving, [], 'has to wait because broker 3 has not caught up'],
    ['are my settings safe?', form('23-server-properties.txt'), ['Weak spots'], 'every restart blocks acks=all'],
    ['how long until it is in sync?', form('18-shrink-log-line.txt'), [], 'Broker 1 is behind by 1 record'],
    ['may I, if the paste lacks a setting?', filtered, [whatIf(1)], 'broker 1 now? Unknown.'],
    ['and with my min ISR?', filtered, ['min.insync.replicas=2', whatIf(1)], 'broker 1 now? Not yet.'],
    ['and if it is late, not down?', filtered, ['Mark as lagging (broker 3)'], 'broker 3 has not caught up'],
  ];
  await withPage(site, laptop, async (/** @type {Page} */ page) => {
    for (const [question, pasted, clicks, answer] of questions) {
      await test.step(question, async () => {
        await paste(page, pasted);
        for (const name of clicks) {
          // The brokers are in a list that scrolls.
          if (!name.includes('(broker')) await inSight(button(page, name));
          await button(page, name).click();
          await answered(page);
        }
        await inSight(page.locator('.cluster').getByText(answer).first());
      });
    }
  });
});

test('the page opens with the paste box and an answered example, and reads files that are chosen or dropped', () =>
  withPage(site, laptop, async (/** @type {Page} */ page) => {
    await button(page, 'Your cluster').click();
    await inSight(page.locator('#paste'));
    await inSight(page.locator('.sample').getByText('Not yet.'));
    assert.equal(await page.locator('.collect code').isVisible(), false);

    const text = readFileSync('extras/operator/planner/tests/pastes/03-later-shrink.txt', 'utf8');
    const buffer = Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`, 'utf16le');
    await page.getByLabel('Open a file').setInputFiles({ name: 'paste.txt', mimeType: 'text/plain', buffer });
    const warning = await inSight(page.locator('.paste-warnings').getByText('orders-0 (line 5)'));
    assert.ok(Number((await warning.boundingBox())?.y) < Number((await page.locator('.headline').boundingBox())?.y));

    const dataTransfer = await page.evaluateHandle(() => {
      const data = new DataTransfer();
      data.items.add(new File(['<img src=x> hello'], 'notes.txt'));
      return data;
    });
    await page.locator('.cluster').dispatchEvent('drop', { dataTransfer });
    await page.getByRole('alert').getByText('Not understood: line 1').waitFor();
    assert.equal(await page.locator('#paste').inputValue(), '<img src=x> hello');
  }));

test('the tab stores only what was understood, also of a paste that 0.13.0 kept', () =>
  withPage(site, laptop, async (/** @type {Page} */ page) => {
    const text = readFileSync('extras/operator/planner/tests/answers/paste_with_passwords.txt', 'utf8');
    const weakSpots = async () => {
      await button(page, 'Weak spots').click();
      await page.locator('.headline').getByText('Are there weak spots?').waitFor();
      return page.locator('.paste-warnings, .headline, .facts, .steps').allInnerTexts();
    };
    const assertNothingKept = async () => {
      const stored = await page.evaluate(() => JSON.stringify([sessionStorage, localStorage, history.state]));
      assert.match(stored, /orders/);
      assert.doesNotMatch(stored + page.url(), /madeUpPw/);
    };
    const box = async () => {
      await button(page, 'Change the paste').click();
      return page.locator('#paste').inputValue();
    };
    await paste(page, text);
    const [, ...before] = await weakSpots();
    await assertNothingKept();
    assert.equal(await box(), text);

    const asReleased = JSON.stringify({ text: text.replace('madeUpPw4', '•••'), choices: {} });
    for (const saved of [null, asReleased]) {
      if (saved !== null) await page.evaluate((saved) => sessionStorage.setItem('highwater.cluster', saved), saved);
      await page.reload();
      const [warnings, ...after] = await weakSpots();
      assert.match(warnings ?? '', /line 2/);
      assert.deepEqual(after, before);
      await assertNothingKept();
      assert.doesNotMatch(await box(), /madeUpPw/);
      await page.getByText('In lines 1, 2, 3 and 7, ••• stands for text that wasn’t kept.').waitFor();
    }
    await button(page, 'Back to the answers').click();
    await button(page, 'Experiment with this cluster').click();
    await page.locator('.st-row').first().waitFor();
    assert.doesNotMatch(await of(page, 'text'), /madeUpPw/);
    await assertNothingKept();
  }));

test('a cluster that is built in the dialog survives a reload', () =>
  withPage(site, laptop, async (/** @type {Page} */ page) => {
    for (const name of ['Your cluster', 'Build one by hand']) await button(page, name).click();
    await page.getByLabel('Id of Broker 3').fill('44256');
    await page.keyboard.press('Tab');
    await page.getByLabel('Rack of Broker 44256').waitFor();
    await page.reload();
    await button(page, 'Experiment with this cluster').click();
    await page.locator('.st-row[data-broker="44256"]').waitFor();
  }));

test('pasted names reach a link only after the page has asked', () =>
  withPage(site, laptop, async (/** @type {Page} */ page) => {
    await paste(page, cluster);
    await button(page, 'Rack west fails').click();
    await answered(page);
    await button(page, 'Play this answer').click();
    await page.waitForFunction(() => history.state?.privateLink);
    assert.equal((await addressOf(page)).hash, '');
    await page.reload();
    await shown(page);
    assert.match(await of(page, 'text'), /given topic billing/);
    await button(page, 'Share').click();
    await button(page, 'Replace the names').click();
    await button(page, 'Copy link').click();
    const link = await page.locator('.share textarea').inputValue();
    await page.goto('about:blank');
    await page.goto(link);
    await shown(page);
    const story = await of(page, 'text');
    assert.match(story, /given partition topic1-1 leader=1 replicas=1,3,2 isr=1,2/);
    assert.doesNotMatch(story, /billing|\beast|west/);
  }));

test('Share says that it has the cluster without the question', () =>
  withPage(site, laptop, async (/** @type {Page} */ page) => {
    await paste(page, cluster);
    await button(page, 'Rack west fails').click();
    await answered(page);
    await button(page.locator('.cluster'), /^Share/).click();
    await button(page, 'Replace the names').click();
    await page.locator('dialog.share').getByText('without your question or its answer').waitFor();
  }));

test('5,000 partitions are answered in a worker, accessibly and within a phone’s width', () =>
  withPage(site, { ...laptop, viewport: { width: 390, height: 664 } }, async (/** @type {Page} */ page) => {
    const rows = Array.from({ length: 5000 }, (_, n) => {
      const ids = [n % 12, (n + 1) % 12, (n + 2 + (n % 7)) % 12];
      return `\tTopic: t    Partition: ${n}    Leader: ${ids[0]} Replicas: ${ids} Isr: ${n === 499 ? ids[0] : ids}`;
    });
    await paste(page, `min.insync.replicas=2\n${rows.join('\n')}`);
    assert.equal(page.workers().length, 1);
    await inSight(page.getByText('No: 1 partition is rejecting writes.'));
    assert.match((await page.locator('.grid .number').first().textContent()) ?? '', /^499/);
    assert.ok(await page.locator('.cluster').evaluate((view) => view.scrollWidth <= view.clientWidth));
    await inSight(page.getByRole('heading', { name: 'What to do' }));
    await page.getByLabel('Find a topic').pressSequentially('t-499');
    await page.getByText('11 of 11 partitions').waitFor();
    await page.evaluate(axe.source);
    assert.deepEqual(
      await page.evaluate('axe.run().then(({ violations }) => violations.map(({ id, nodes }) => id + nodes[0].html))'),
      [],
    );
    await button(page, 'Change the paste').click();
    await page.getByLabel('too long to edit here').fill('Configs for topic t are min.insync.replicas=1');
    await button(page, 'Read it').click();
    await page.getByText('Not quite: 1 partition is under-replicated.').waitFor();
    await button(page, 'Experiment with this cluster').click();
    await page.waitForFunction(() => history.state?.privateLink);
    assert.match(await of(page, 'text'), /This is an excerpt.*given partition t-499 /s);
  }));

test('the page says so while it cannot store the paste', () =>
  withPage(site, laptop, async (page) => {
    const warning = page.getByRole('alert').filter({ hasText: 'will be lost if you reload' });
    await page.evaluate(() => {
      const { setItem } = Storage.prototype;
      Storage.prototype.setItem = function (key, value) {
        if (value.includes('billing')) throw new DOMException('The storage is full.', 'QuotaExceededError');
        setItem.call(this, key, value);
      };
    });
    await paste(page, cluster);
    await warning.waitFor();
    await paste(page, cluster.replaceAll('billing', 'orders'));
    await warning.waitFor({ state: 'detached' });
  }));

test('the planner is fetched on demand, and answers where workers are forbidden', async () => {
  const body = '<highwater-playground style="height: 700px"></highwater-playground>';
  const { page, asked } = await openEmbed(site, body, { ...laptop, policy: "worker-src 'none'" });
  await shown(page);
  assert.doesNotMatch(asked.join(), /planner/);
  await button(page, 'Your cluster').click();
  await button(page, 'Try an example').click();
  await page.getByText('Not quite: 2 partitions are under-replicated.').waitFor();
  assert.equal(await page.evaluate(() => sessionStorage.length), 0);
  await page.close();
});
