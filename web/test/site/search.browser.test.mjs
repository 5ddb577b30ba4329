// @ts-check
// The page of the site's search. search.test.ts checks the ranking.

import assert from 'node:assert/strict';
import { addressOf, openPage } from '../browser/site.mjs';
import { site, test } from '../browser/test.mjs';

let top = '';
/** @type {import('playwright-core').Page} */
let page;
/** @type {string[]} */
let problems;
test.beforeAll(async () => {
  top = site.siteAddress;
  ({ page, problems } = await openPage(site));
});
test.afterAll(() => page.close());

/** @param {string} path */
async function openSearch(path) {
  await page.goto(top + path);
  await page.locator('#results a').first().waitFor();
}

test('when no page fits, the search says so and lists the symptoms', async () => {
  await openSearch('search/?q=isr');
  const list = page.locator('#symptoms');
  assert.ok(await list.isHidden());
  for (const query of ['giraffe', 'kerberos keytab renewal on the schema registry']) {
    await page.locator('main input').fill(query);
    assert.match(`${await page.locator('main [role=status]').textContent()}`, /^No pages match/, query);
    assert.ok(await list.getByRole('link', { name: 'Under-replicated partitions' }).isVisible());
  }
});

test('an error without a page is named in a warning', async () => {
  await page.goto(`${top}search/?q=BROKER_NOT_AVAILABLE`);
  await page
    .locator('main .warning')
    .getByText(/^BROKER_NOT_AVAILABLE .* has no page here/)
    .waitFor();
  assert.equal(await page.locator('#results a').count(), 0);
});

test('a term gets its definition', async () => {
  await openSearch('search/?q=what+is+ISR');
  assert.match(
    (await page.locator('#results li').first().textContent()) ?? '',
    /Definition.*In-sync replicas: the leader/,
  );
  assert.match(
    (await page.locator('#results a').first().getAttribute('href')) ?? '',
    /learn\/#a-follower-falls-behind$/,
  );
});

test("the header's field searches in the page's language, and the query stays in the address", async () => {
  await page.goto(`${top}es/errors/`);
  await page.locator('.search-button').click();
  await page.getByRole('searchbox').fill('disco lleno');
  await page.keyboard.press('Enter');
  await page.getByRole('link', { name: /disco/ }).first().click();
  await page.waitForURL(`${top}es/runbooks/disk-full/`);
  await openSearch(`zh/search/?q=${encodeURIComponent('磁盘满了怎么办')}`);
  assert.equal(await page.locator('#results a').first().getAttribute('href'), `${top}zh/runbooks/disk-full/`);
  await page.getByRole('searchbox').fill('<b>acks');
  assert.equal((await addressOf(page)).searchParams.get('q'), '<b>acks');
  assert.deepEqual(problems, []);
});

test('a search that cannot be loaded says so, and Enter tries again', async () => {
  await page.route('**/search.en.json', (route) => route.fulfill({ status: 503 }));
  await page.goto(`${top}search/?q=acks`);
  await page.getByText('could not be loaded').waitFor();
  await page.unrouteAll();
  await page.getByRole('searchbox').press('Enter');
  await page.locator('#results a').first().waitFor();
});
