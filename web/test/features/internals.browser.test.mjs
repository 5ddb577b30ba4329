// The stage in a browser with its layer of internals: keys, clicks, what a frame may touch, sizes, paper, and what axe
// finds. And the charts of the metrics.

import assert from 'node:assert/strict';
import { seriousViolations } from '../browser/accessibility.mjs';
import { control, headline, laptop, menu, openTool, phone, toggleLayer } from '../browser/controls.mjs';
import { waitForEngine, withBorrowedPage, withPage } from '../browser/site.mjs';
import { site, test } from '../browser/test.mjs';
import { collisions, isInViewport } from '../browser/visibility.mjs';

const seek = (page, at) => page.locator('highwater-playground').evaluate((one, at) => one.seek(at), at);
const replica = (page, broker) => page.locator(`[data-broker="${broker}"] .st-panel[data-partition="orders.placed-0"]`);
const focused = (page) =>
  page
    .locator('.st-stage :focus')
    .evaluate((one) => one.ariaLabel ?? one.querySelector('.st-description')?.ariaLabel ?? one.textContent);

test('the tab Internals shows what the leader knows, the metadata and each message, which opens in the inspector', () =>
  withPage(site, laptop, async (page) => {
    await waitForEngine(page);
    await seek(page, 'one-of-two');
    await openTool(page, 'Internals');
    await page.locator('.st-internal').getByText('leader saw offset 42').waitFor();
    await page.locator('.st-internals').getByText('all running brokers are up to date').waitFor();
    assert.ok(await isInViewport(page.locator('.st-panel, .st-internal, .st-internals')));
    assert.deepEqual(await collisions(page), []);
    assert.equal(await seriousViolations(page), '');

    const inspector = page.locator('.inspector');
    await page.locator('.st-traffic').getByText('Fetch from broker 3 to broker 1: fetch at 45').click();
    await inspector
      .getByText(/fetch_?offset/i)
      .first()
      .waitFor();
    assert.equal(await page.locator('.st-mover[data-selected]').count(), 1);
    await page
      .locator('.st-traffic')
      .getByText(/from order-service: waiting for HW 45/)
      .click();
    assert.equal(await page.locator('.st-wait').count(), 1);
    await inspector
      .getByText(/the response is delayed until every in-sync replica/)
      .first()
      .waitFor();
    await page.locator('.st-internals').getByText('order-service', { exact: true }).click();
    await menu(page).waitFor();
    await page.keyboard.press('Escape');

    await page.emulateMedia({ media: 'print', colorScheme: 'dark' });
    const printed = await page
      .locator('.st-watermark')
      .first()
      .evaluate((line) => {
        const { backgroundColor, printColorAdjust } = getComputedStyle(line);
        return [backgroundColor, printColorAdjust];
      });
    assert.deepEqual(printed, ['rgb(0, 0, 0)', 'exact']);
  }));

test('arrows walk the stage and its records, Enter selects, and the focus stays when what had it is gone', () =>
  withPage(site, laptop, async (page) => {
    await waitForEngine(page);
    await seek(page, 'pulled');
    await replica(page, 2).press('Enter');
    await page.getByRole('region', { name: 'orders.placed-0 on broker 2' }).waitFor();
    assert.equal(await page.locator('.st-stage :not(button, input)[tabindex="0"]').count(), 1);
    await page.keyboard.press('Enter');
    assert.match(await focused(page), /^Offset 44, epoch 0/);
    await page.keyboard.press('ArrowLeft');
    await page.keyboard.press('Enter');
    assert.match(await page.locator('.st-record[data-selected]').getAttribute('aria-label'), /^Offset 43,/);
    await page.keyboard.press('Escape');
    assert.match(await focused(page), /on broker 2: follower/);

    await page.locator('.st-mover').first().press('Enter');
    assert.equal(await page.locator('.st-mover:focus[data-selected]').count(), 1);
    await seek(page, 'elected');
    assert.match(await focused(page), /on broker/);
  }));

test('between two positions only messages change', () =>
  withPage(site, { ...laptop, reducedMotion: 'no-preference' }, async (page) => {
    await seek(page, 'sending');
    await toggleLayer(page);
    await page.locator('.st-internals').waitFor();
    await waitForEngine(page);
    await control(page, 'Play').click();
    const touched = await page.locator('.st-stage').evaluate((stage) => {
      const playground = document.querySelector('highwater-playground');
      const moving = stage.querySelector('.st-motion');
      const observer = new MutationObserver(() => {});
      observer.observe(stage, { subtree: true, childList: true, attributes: true, characterData: true });
      const isInMotion = new Set();
      for (let frame = 0; frame < 100; frame++) {
        const before = playground.position;
        const hadCallout = stage.querySelector('.st-callout') !== null;
        Reflect.get(globalThis, 'nextFrame')(100);
        const records = observer.takeRecords();
        // A callout appears a second after its headline, and replaces the notes of its row.
        if (!hadCallout && stage.querySelector('.st-callout')) continue;
        if (playground.position === before) for (const { target } of records) isInMotion.add(moving.contains(target));
      }
      return [...isInMotion];
    });
    assert.deepEqual(touched, [true]);
  }));

test('on a phone the other partition is a column beside the log, and the layer fits', () =>
  withPage(site, { ...phone, colorScheme: 'dark' }, async (page) => {
    const other = page.locator('.st-panel[data-partition="orders.placed-1"]');
    assert.ok(await isInViewport(other));
    await other.nth(1).getByText('★ leader').waitFor();
    await openTool(page, 'Internals');
    await page.locator('.st-internals').waitFor();
    for (const at of ['committed', 'crash', 'fenced']) {
      await seek(page, at);
      assert.deepEqual(await collisions(page), [], at);
      assert.equal(await page.evaluate('document.documentElement.scrollWidth'), 390, at);
    }
    assert.equal(await seriousViolations(page), '');
  }));

test('the metrics of an outage rise in the order of its severity, and a peak leads to its moment', () =>
  withBorrowedPage(site, laptop, `${site.address}?story=metrics_follow_an_outage&at=start`, async (page) => {
    await openTool(page, 'Metrics');
    const chart = (name) => page.locator('.charts li', { has: page.getByRole('heading', { name }) });
    await chart('PreferredReplicaImbalanceCount').waitFor();
    const rises = [];
    for (const name of ['UnderReplicatedPartitions', 'UnderMinIsrPartitionCount', 'OfflinePartitionsCount']) {
      const changes = await chart(name).getByRole('img').getAttribute('aria-label');
      assert.match(changes, /^0 from 0\.000 s, 1 from .*, 0 from [\d.]+ s$/, name);
      rises.push(Number(changes.match(/1 from ([\d.]+)/)[1]));
    }
    // The follower is cut off after 1 s, and leaves the ISR after 1 to 1.5 times replica.lag.time.max.ms, here 10 s.
    assert.ok(rises[0] > 10 && rises[0] < 16.5 && rises[0] < rises[1] && rises[1] < rises[2], String(rises));
    assert.equal(await seriousViolations(page), '');
    await chart('UnderReplicatedPartitions').getByRole('button').click();
    await headline(page, /^Broker 3 can't fetch and has fallen out of sync/).waitFor();
  }));
