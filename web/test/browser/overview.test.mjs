// The overview of many partitions in a browser: pages, keys, finding, picking, sizes, axe.

import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { seriousViolations } from './accessibility.mjs';
import { control, desktop, menu, phone } from './controls.mjs';
import { openEmbed, openSite } from './site.mjs';
import { isInViewport } from './visibility.mjs';

let site;

before(async () => {
  site = await openSite();
});
after(() => site.close());

/** Broker 12 holds one replica of each of the two partitions of `small`, and nothing else. */
const MANY = `cluster brokers=11
topic audit partitions=120 replication-factor=3
topic payments partitions=130 replication-factor=2
add-broker b12
topic small assignment=1,12/2,12
settle
crash b12
run 12s
begin
run 1ms`;

async function openMany(t, options) {
  const element =
    '<highwater-playground style="height:100vh"><script type="text/x-highwater">' +
    `${MANY}</script></highwater-playground>`;
  const { page, problems } = await openEmbed(site, `<body style="margin:0">${element}`, options);
  t.after(async () => {
    await page.close();
    assert.deepEqual(problems, []);
  });
  await column(page, 'audit-1').waitFor();
  return page;
}

const column = (page, name) => page.locator(`.ov-partition[data-partition="${name}"]`);
const columns = (page) => page.locator('.ov-partition').evaluateAll((all) => all.map((one) => one.dataset.partition));
const logsOf = (page, name) => page.locator(`.st-panel[data-partition="${name}"]`);
const focused = (page) => page.locator('.ov :focus').getAttribute('aria-label');

test('brokers are rows, partitions come in pages, and a pick puts one on the stage', async (t) => {
  const page = await openMany(t, desktop);
  assert.equal(await page.locator('[data-ov-broker]').count(), 12);
  const { length } = await columns(page);
  assert.ok(length > 20 && length < 60);
  assert.equal(await page.locator('.ov .st-tile').count(), 3 * length);
  await control(page, 'Next partitions').click();
  assert.equal((await columns(page))[0], `audit-${length}`);

  const tile = page.locator('.ov .st-tile[data-partition="audit-50"][data-role="leader"]');
  const [, leader] = (await tile.getAttribute('aria-label')).match(/^audit-50 on broker (\d+): leader, .*offset 0$/);
  const boxes = [tile, column(page, 'audit-50'), page.locator(`[data-ov-broker="${leader}"] .ov-broker`)];
  const [at, above, beside] = await Promise.all(boxes.map((one) => one.boundingBox()));
  assert.deepEqual([at.x, at.y], [above.x, beside.y]);
  await tile.hover();
  assert.match(await page.locator('.ov .hw-tip').textContent(), /^audit-50 on broker/);
  await tile.click();
  assert.equal(await logsOf(page, 'audit-50').count(), 3);
  assert.equal(await page.locator('.st-row').count(), 3);
  assert.ok(await isInViewport(logsOf(page, 'audit-50')));
  assert.equal(await column(page, 'audit-50').getAttribute('aria-selected'), 'true');

  await page.keyboard.press('Home');
  assert.match(await focused(page), /^broker 1|^audit-\d+$/);
  await column(page, 'audit-50').press('ArrowRight');
  assert.equal(await focused(page), 'audit-51');
  await page.keyboard.press('ArrowDown');
  assert.match(await focused(page), /^audit-\d+ on broker/);
  await column(page, 'audit-51').press('Enter');
  assert.equal(await logsOf(page, 'audit-51').count(), 3);

  await page.locator('[data-ov-broker="12"] .ov-broker').click();
  await menu(page).getByText('broker 12').first().waitFor();
  await page.keyboard.press('Escape');
  assert.equal(await seriousViolations(page), '');

  await control(page, 'All partitions').click();
  assert.equal(await page.locator('.ov').count(), 0);
  await page.getByRole('button', { name: /Show audit-52$/ }).click();
  assert.equal(await logsOf(page, 'audit-52').count(), 3);
  await control(page, /Show all 12$/).click();
  await column(page, 'audit-52').waitFor();
});

test('a partition is found by its name, its trouble, its topic or its cell of the map', async (t) => {
  const page = await openMany(t, desktop);
  await page.getByRole('searchbox', { name: 'find a partition' }).fill('payments-12');
  assert.deepEqual(await columns(page), ['payments-12', ...[...'0123456789'].map((digit) => `payments-12${digit}`)]);
  assert.equal(await page.locator('.ov-counts').textContent(), '11 of 252 partitions · 2 under-replicated');
  await page.getByRole('searchbox').fill('');
  await page.getByRole('checkbox', { name: 'only those in trouble' }).check();
  assert.deepEqual(await columns(page), ['small-0', 'small-1']);
  assert.equal(await column(page, 'small-0').getAttribute('aria-label'), 'small-0: 1 of 2 in sync');
  await page.getByRole('checkbox', { name: 'only those in trouble' }).uncheck();

  await control(page, /^payments 130 partitions/).click();
  assert.equal((await columns(page))[0], 'payments-0');
  const map = page.locator('.ov-map').first();
  await map.click({ position: { x: 995, y: 5 } });
  assert.equal(await map.getAttribute('title'), 'audit-99: all replicas in sync');
  assert.equal(await logsOf(page, 'audit-99').count(), 3);
  await column(page, 'audit-99').waitFor();
});

test('on a phone nothing scrolls sideways, and fingers hit tiles, brokers and controls', async (t) => {
  const page = await openMany(t, { ...phone, isMobile: false, colorScheme: 'dark' });
  const least = (selector) =>
    page.locator(selector).evaluateAll((all) => Math.min(...all.flatMap((one) => [one.offsetWidth, one.offsetHeight])));
  assert.ok((await least('.ov .st-tile, .ov-broker, .ov-partition')) >= 24);
  assert.ok((await least('.ov-finder > :is(input, label), .ov-pager > button')) >= 44);
  assert.equal(await seriousViolations(page), '');
  for (const width of [320, 768, 390]) {
    await page.setViewportSize({ width, height: 844 });
    const fits = () => {
      const root = document.querySelector('highwater-playground').shadowRoot;
      const last = [...root.querySelectorAll('.ov-partition')].at(-1).getBoundingClientRect();
      return Math.abs(last.right - root.querySelector('.ov').getBoundingClientRect().right) < 3;
    };
    await page.waitForFunction(fits, null, { polling: 50 });
    assert.equal(await page.evaluate('document.documentElement.scrollWidth'), width);
  }
});
