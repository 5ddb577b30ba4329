// The first story for somebody who has never seen it: only what is written on it is used, and no other reading.

import assert from 'node:assert/strict';
import { playFor } from '../browser/clock.mjs';
import { openDetails, openTab } from '../browser/controls.mjs';
import { of, openPage, waitForEngine, withPage } from '../browser/site.mjs';
import { site, test } from '../browser/test.mjs';

const phone = { viewport: { width: 390, height: 664 }, hasTouch: true };

/** What there is to see, in this order: the headline, and the line of what happened. */
const toSee = [
  [
    "The leader has the records, but they can't be read yet.",
    'Broker 1 appended records ord-1042, ord-1043 and ord-1044 (offsets 42–44).',
  ],
  [
    "Broker 2 has the batch, but broker 1 doesn't know yet.",
    'Broker 2 replicated records ord-1042, ord-1043 and ord-1044 (offsets 42–44) from broker 1.',
  ],
  ['All three records are now committed.', 'The high watermark advanced from 42 to 45'],
  [
    'The producer gets its acknowledgement.',
    'order-service got an acknowledgement for records ord-1042, ord-1043 and ord-1044 (offsets 42–44)',
  ],
];

const headline = (page) => page.getByRole('heading', { level: 2 }).first();

test('a minute on a phone shows append, pull, high watermark, acknowledgement, and offers a leader crash', async () => {
  await withPage(site, { ...phone, driven: true }, async (page) => {
    await openDetails(page);
    await page.getByRole('heading', { name: 'Three replicas, one leader.' }).waitFor();
    assert.equal(await page.getByRole('button', { name: 'Next step' }).count(), 1, 'one button goes on');
    assert.equal(await page.getByText('crash broker 1').count(), 0, 'nothing else asks for a click');
    await openTab(page, 'Why');
    await page.getByRole('heading', { name: 'Why is the high watermark 42?' }).waitFor();
    await openTab(page, 'Events');

    // Four words a second is slow for a headline.
    const reading = async () => (await headline(page).textContent()).split(' ').length / 4;
    const seen = [];
    let seconds = await reading();
    const suggestion = page.getByRole('button', { name: 'Skip to: crash broker 1' });
    for (let clicks = 0; !(await suggestion.isVisible()); clicks++) {
      assert.ok(clicks < 8, `after ${clicks} clicks: ${seen.join(' ')}`);
      const before = await headline(page).textContent();

      await page.getByRole('button', { name: 'Next step' }).click();
      for (; await of(page, 'playing'); seconds += 0.3) await playFor(page, 300);
      assert.notEqual(await headline(page).textContent(), before);
      seconds += await reading();
      const now = await headline(page).textContent();
      const line = toSee.find(([said]) => said === now)?.[1];
      if (line === undefined) continue;
      seen.push(now);
      await page.getByText(line).first().waitFor();
    }
    assert.deepEqual(
      seen,
      toSee.map(([said]) => said),
    );
    assert.ok(seconds < 60, `it takes ${Math.round(seconds)} s`);

    await suggestion.click();
    await page.getByRole('heading', { name: "Broker 1 has crashed, but the cluster hasn't noticed yet." }).waitFor();
    await page.getByText('Broker 1 crashed').first().waitFor();
  });
});

test('on a phone the button is whole, however long the name of what comes next', async () => {
  const { page, problems } = await openPage(site, { ...phone, font: 'DejaVu' });
  await page.goto(`${site.address}?story=unclean_election_loses_committed_records&at=5s`);
  const button = page.getByRole('button', { name: 'Next: crash broker 1' });
  await button.waitFor();
  const { x, width } = await button.boundingBox();
  assert.ok(x >= 0 && x + width <= phone.viewport.width, `from ${x}, ${width} wide`);
  assert.ok(await button.evaluate((button) => button.scrollWidth <= button.clientWidth), 'nothing is cut off');
  await waitForEngine(page);
  assert.deepEqual(problems, []);
  await page.close();
});
