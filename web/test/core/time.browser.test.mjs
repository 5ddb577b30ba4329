// The lanes of the timeline, by pointer, by keyboard alone and by touch. time_bar.test.ts has what they show.

import assert from 'node:assert/strict';
import { broker, control, laptop, openDetails, phone, slider, withDetails } from '../browser/controls.mjs';
import { of, serveEmbed, withBorrowedPage, withPage } from '../browser/site.mjs';
import { site, test } from '../browser/test.mjs';

const seconds = async (page) => Number.parseFloat(await page.locator('.clock').textContent());

/** An embedding page with an inline story, ready to play. */
async function withStory(lines, work, options = laptop) {
  const story =
    '# A story of this test.\n# Source: none.\ncluster brokers=3\ntopic t assignment=1,2,3/2,3,1 ' +
    `min.insync.replicas=2\nproducer p acks=all enable.idempotence=false retries=0\nbegin\n${lines}`;
  const body =
    '<highwater-playground style="display:block;height:780px"><script type="text/x-highwater">' +
    `${story}</script></highwater-playground>`;
  await withBorrowedPage(site, options, serveEmbed(site, body), async (page) => {
    await openDetails(page);
    await work(page);
  });
}

const eventful = `produce t key=one partition=0 from=p
run 200ms
crash b2
crash b3
run 40s
produce t key=two partition=0 from=p
run 200ms
start b2
run 3s
`;

test('under the pointer one reads what was so there; a press goes there, and drags the place along', async () => {
  await withStory(eventful, async (page) => {
    const lane = await page.locator('.lane.offsets .lane-line').boundingBox();
    const at = (share) => [lane.x + lane.width * share, lane.y + lane.height / 2];
    await page.mouse.move(...at(0.5));
    const words = await page.locator('.peek').textContent();
    assert.match(words, /^\d+\.\d{3} s · broker 1, epoch 0 · ISR [\d, ]+ · HW \d+ · LEO \d+$/);
    await page.mouse.down();
    assert.equal(await seconds(page), Number.parseFloat(words));
    await page.mouse.move(...at(0.9));
    const later = await seconds(page);
    await page.mouse.move(...at(0.02));
    await page.mouse.up();
    assert.ok((await seconds(page)) < later);
    await page.mouse.move(...at(0.9));
    assert.ok((await seconds(page)) < later, 'it is dragged only while it is pressed');

    // A press near a mark goes exactly there, and a band leads by keyboard to where it begins.
    const go = async (name) => {
      await page.getByRole('button', { name }).first().click({ force: true });
      return seconds(page);
    };
    const refused = await go(/^A broker rejected records/);
    await page.locator('.log .newest').getByText('NOT_ENOUGH_REPLICAS').first().waitFor();
    const act = await go(/^Story command at .*: crash b2/);
    await page.getByRole('button', { name: /^ISR 1, from/ }).press('Enter');
    const shrunk = await seconds(page);
    assert.ok(act < shrunk && shrunk < refused, String([act, shrunk, refused]));
    await page.locator('.log').getByText(/ISR/).filter({ visible: true }).first().waitFor();
  });
});

test('by keyboard alone: a mark, a band, the legend, the other run at the same time', async () => {
  await withDetails(site, laptop, async (page) => {
    const focused = () =>
      page.evaluate(() => {
        const inner = document.activeElement?.shadowRoot?.activeElement;
        return inner?.getAttribute('aria-label') ?? inner?.textContent.trim() ?? '';
      });
    const tabTo = async (wanted, key = 'Tab') => {
      for (let i = 0; i < 40 && !wanted.test(await focused()); i++) await page.keyboard.press(key);
      assert.match(await focused(), wanted);
    };
    await slider(page).focus();
    const begin = await of(page, 'position');
    await tabTo(/leader from 0\.000 s to/, 'Shift+Tab');
    await page.keyboard.press('ArrowRight');
    assert.match(await focused(), /^broker 2, epoch 1: leader from/);
    assert.equal(await of(page, 'position'), begin, 'an arrow on a lane goes from mark to mark');
    await page.keyboard.press('Enter');
    await page
      .locator('.log')
      .getByText(/Leadership moved from broker 1 to broker 2/)
      .waitFor();
    await tabTo(/^A producer sent 3 records/);
    await page.keyboard.press('ArrowRight');
    assert.match(await focused(), /^A producer got an acknowledgement for 3 records/);
    await page.keyboard.press(' ');
    await page
      .locator('.log')
      .getByText(/got an acknowledgement for .* \(offsets 42–44\)/)
      .waitFor();
    // Time keys work from a mark as well.
    const told = await of(page, 'position');
    await page.keyboard.press('Shift+ArrowLeft');
    assert.ok((await of(page, 'position')) < told);
    await page.keyboard.press('[');
    assert.equal(await page.getByLabel('Pace').inputValue(), 'event 0.5');
    await tabTo(/^Lane symbols$/);
    await page.keyboard.press('Enter');
    await page.getByText('acknowledged to the producer').waitFor();
    await page.keyboard.press('Escape');
    await page.getByText('acknowledged to the producer').waitFor({ state: 'hidden' });
    // Act in the past, and compare.
    await broker(page, 1).focus();
    await page.keyboard.press('Enter');
    await page.keyboard.press('Enter');
    await page.locator('dialog.menu').waitFor({ state: 'hidden' });
    await slider(page).focus();
    await page.keyboard.press(' ');
    const time = await seconds(page);
    const crashed = await of(page, 'text');
    assert.match(crashed, /crash b1\n$|crash b1\nrun to/);
    await page.keyboard.press('\\');
    assert.equal(await seconds(page), time);
    assert.notEqual(await of(page, 'text'), crashed);
    await page.locator('.branches summary').getByText('original').waitFor();
    await page.keyboard.press('\\');
    assert.equal(await of(page, 'text'), crashed);
    assert.equal(await seconds(page), time);
  });
});

test('on a phone the lanes open over the rail, and a tap on the rail goes there', async () => {
  await withPage(site, phone, async (page) => {
    assert.ok(!(await page.locator('.lane.leader').isVisible()));
    const rail = await page.locator('.rail').boundingBox();
    await page.touchscreen.tap(rail.x + rail.width * 0.75, rail.y + rail.height / 2);
    await control(page, 'Inspect').tap();
    await control(page, 'Lanes').tap();
    assert.ok((await seconds(page)) > 0.01);
    assert.ok(await page.locator('.lane.leader').isVisible());
    assert.ok(await page.getByLabel('Pace').isVisible());
    const legend = await control(page, 'Lane symbols').boundingBox();
    const firstTime = await page.locator('.tick text').first().boundingBox();
    assert.ok(legend.x + legend.width <= firstTime.x, 'the button for the legend ends before the first time');
    const wider = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
    assert.ok(wider <= 0);
    await control(page, 'Inspect').tap();
    assert.ok(!(await page.locator('.lane.leader').isVisible()));
  });
});

test('beside the dot of an election, one reads the new leader that a press goes to', async () => {
  await withStory('run 1s\ncrash b1\nrun 12s\nproduce t key=one from=p\nrun 1s', async (page) => {
    await control(page, 'Inspect').click();
    const dot = page.locator('.rail i', { hasText: 'broker 2 leads' });
    const { x, y, height } = await dot.evaluate((element) => element.getBoundingClientRect().toJSON());
    await page.mouse.click(x - 4, y + height / 2);
    assert.match(await page.locator('.peek').textContent(), /^[\d.]+ s · broker 2, epoch 1 · ISR 2, 3$/);
    await page.getByText('Broker 2 is now the leader').first().waitFor();
  });
});
