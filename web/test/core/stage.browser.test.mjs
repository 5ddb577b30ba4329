// The stage in stories and in other people's pages: what is in sight, and where it is drawn.
// captions.test.ts has what it says.

import assert from 'node:assert/strict';
import { playUntil } from '../browser/clock.mjs';
import { openTool, toggleLayer } from '../browser/controls.mjs';
import { borrowPage, serveEmbed, shown, waitForEngine, withPage } from '../browser/site.mjs';
import { onTestFinished, site, test } from '../browser/test.mjs';
import { collisions, headline, isInViewport, recordOn, rowOf } from '../browser/visibility.mjs';

const desktop = { viewport: { width: 1366, height: 650 }, driven: true };
const button = (page, name) => page.getByRole('button', { name, exact: true });
const THREE =
  'cluster brokers=3\ntopic orders assignment=1,2,3 min.insync.replicas=2\nproduce orders k count=3\nsettle';

/** A page that holds one element, with a story of its own if one is given. */
async function embed({ story, attributes = 'style="height:100vh"', width = 1366, height = 650 }) {
  const script = story === undefined ? '' : `<script type="text/x-highwater">${story}\nbegin\nrun 1ms</script>`;
  const body = `<body style="margin:0"><highwater-playground ${attributes}>${script}</highwater-playground>`;
  const options = { viewport: { width, height }, driven: true };
  const { page, giveBack } = await borrowPage(site, options, serveEmbed(site, body));
  onTestFinished(giveBack);
  await shown(page);
  return page;
}

test("a clicker's keys go on and back on the full page, whatever has the focus", async () => {
  await withPage(site, desktop, async (page) => {
    for (const [on, back] of [
      ['PageDown', 'PageUp'],
      ['ArrowRight', 'ArrowLeft'],
      ['ArrowDown', 'ArrowUp'],
    ]) {
      await page.keyboard.press(on);
      await playUntil(page, headline(page, 'Two fetches are already waiting.'));
      await page.keyboard.press(back);
      await headline(page, 'Three replicas, one leader.').waitFor();
      await button(page, 'Next step').focus();
    }
  });
});

for (const [width, size] of [
  [320, 'height:600px'],
  [760, 'height:480px'],
  [760, ''],
]) {
  test(`every log is in sight at the key moment, in an embed ${width} px wide ${size}`, async () => {
    const page = await embed({ attributes: `at="pulled" style="${size}"`, width });
    for (const [broker, offset] of [
      [1, 44],
      [2, 44],
    ])
      assert.ok(await isInViewport(recordOn(page, broker, offset)), `broker ${broker}`);
    // A stage of a fixed, small size has no space for the last record of the log that is behind, and says so.
    const lag = rowOf(page, 3).getByText(/3 (records )?behind/);
    const behind = size === '' ? recordOn(page, 3, 41) : lag;
    assert.ok(await isInViewport(behind), 'broker 3');
    assert.deepEqual(await collisions(page), []);
  });
}

for (const scaled of ['transform:scale(0.6);transform-origin:0 0', 'zoom:0.6']) {
  test(`logs and arrows are drawn in their rows under ${scaled}`, async () => {
    const page = await embed({ story: THREE, attributes: `style="width:1280px;height:800px;${scaled}"` });
    const assertWithin = async (inner, outer) => {
      const a = await inner.boundingBox();
      const b = await outer.boundingBox();
      assert.ok(
        a.x >= b.x && a.y >= b.y && a.x + a.width <= b.x + b.width && a.y + a.height <= b.y + b.height,
        `${inner}`,
      );
    };
    for (const part of [recordOn(page, 3, 2), page.locator('.st-fetch').last()])
      await assertWithin(part, rowOf(page, 3));
    const lastCard = await page.locator('.st-client[data-kind=controller]').boundingBox();
    assert.ok(lastCard.x + lastCard.width > 0.6 * 1240, 'the stage fills its place');
    await toggleLayer(page);
    await assertWithin(page.locator('.st-internal').last(), rowOf(page, 3));
  });
}

for (const partitions of [3, 6]) {
  test(`a new topic comes into sight beside ${partitions} partitions`, async () => {
    const page = await embed({
      story: `cluster brokers=3\ntopic orders partitions=${partitions} replication-factor=3`,
      height: 600,
    });
    await openTool(page, 'Cluster');
    await page.getByRole('button', { name: /^Create a topic/ }).click();
    await page.getByRole('dialog').getByRole('textbox').first().fill('payments');
    await page.keyboard.press('Enter');
    await playUntil(page, button(page, 'payments-0'));
    assert.ok(await isInViewport(button(page, 'payments-0')));
  });
}

for (const [brokers, height] of [
  [6, 650],
  [8, 800],
]) {
  test(`${brokers} brokers and a long name fit an embed ${height} px tall, and no label covers another`, async () => {
    const topic = 'long'.repeat(62);
    const story =
      `cluster brokers=${brokers}\ntopic ${topic} partitions=2 replication-factor=${brokers}\n` +
      `produce ${topic} k{n} count=300\nsettle\ncrash b2\nrun 1s`;
    const page = await embed({ story, height });
    assert.equal(await page.locator('.st-row').count(), brokers);
    assert.ok(await isInViewport(page.locator('.st-panel')));
    assert.deepEqual(await collisions(page), []);
  });
}

for (const width of [1366, 390]) {
  test(`brokers keep their own ids, ${width} px`, async () => {
    const story = 'cluster ids=0,1003,44256\ntopic orders assignment=44256,0,1003\nproduce orders k\nsettle';
    const page = await embed({ story, width });
    await button(page, 'Crash: broker 44256').click();
    await playUntil(page, headline(page, 'Broker 0 is now the leader, in epoch 1.'));
    await playUntil(page, rowOf(page, 0).getByText('★ leader'));
    assert.deepEqual(await collisions(page), []);
  });
}

test('the dock is closed at first, and stays open for who has opened it', async () => {
  await withPage(site, desktop, async (page) => {
    assert.equal(await page.locator('.side, .lanes').count(), 0);
    await button(page, 'Inspect').click();
    await waitForEngine(page);
    await page.waitForLoadState('networkidle');
    await page.reload();
    await page.getByRole('tab', { name: 'Why' }).click();
    await page.getByRole('heading', { name: 'Why is the high watermark 42?' }).waitFor();
    await page.getByLabel('Pace').waitFor();
  });
});

test('records have one colour, unless the host page gives each epoch its own', async () => {
  const coloursOf = (page) =>
    Promise.all(
      [44, 45].map((offset) =>
        recordOn(page, 2, offset).evaluate((cell) => {
          const { backgroundColor, color } = getComputedStyle(cell);
          return `${color} on ${backgroundColor}`;
        }),
      ),
    );
  const page = await embed({ attributes: 'at="read-on" style="height:100vh"' });
  assert.equal(new Set(await coloursOf(page)).size, 1);
  await page.locator('highwater-playground').evaluate(({ style }) => {
    style.cssText += '--hw-epoch-0: rgb(1, 2, 3); --hw-epoch-1: rgb(4, 5, 6); --hw-on-epoch: rgb(250, 250, 0)';
  });
  assert.deepEqual(await coloursOf(page), ['rgb(250, 250, 0) on rgb(1, 2, 3)', 'rgb(250, 250, 0) on rgb(4, 5, 6)']);
});

test('five brokers are in sight below the caption of a laptop', async () => {
  const story = 'cluster brokers=5\ntopic orders assignment=1,2,3,4,5\nproduce orders k\nconsume orders-0\nsettle';
  const page = await embed({
    story: `${story}\nsay five "Five copies." "Each broker has one."`,
    width: 1366,
    height: 650,
  });
  await button(page, 'Take over').click();
  await button(page, 'Crash: broker 5').waitFor();
  assert.ok(await isInViewport(page.locator('#headline, .st-row, .st-client, .st-water-label')));
  assert.deepEqual(await collisions(page), []);
});
