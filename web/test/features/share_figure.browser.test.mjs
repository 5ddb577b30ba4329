// @ts-check
// Share → Figure, from the stage to a page of the writer's own.

import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { control, desktop, runText } from '../browser/controls.mjs';
import { openEmbed, openPage, openSite, shown } from '../browser/site.mjs';

/** @import { Page } from 'playwright-core' */

const PASTED = `cluster brokers=2
given topic payroll
given partition payroll-0 leader=1 replicas=1,2 isr=1,2
restore
begin`;

/** @type {Awaited<ReturnType<typeof openSite>>} */
let site;
before(async () => {
  site = await openSite();
});
after(() => site.close());

/** @param {Page} page */
async function openFigureTab(page) {
  await control(page, 'Share').click();
  await page.getByRole('tab', { name: 'Figure' }).click();
}

test('an edited caption reaches the preview and the pasted HTML, and outlives a reload', async (context) => {
  const { page, problems } = await openPage(site, { ...desktop, permissions: ['clipboard-read', 'clipboard-write'] });
  context.after(() => page.close());
  /** @type {string[]} */
  const asked = [];
  page.on('request', (request) => asked.push(request.url()));
  await page.goto(`${site.address}?story=replication_factor_one`);
  await shown(page);
  assert.deepEqual(
    asked.filter((url) => url.includes('free_play')),
    [],
    'the reel of free play is not needed',
  );
  await openFigureTab(page);
  const typed = '“It” has "one" `copy` </script></pre> &amp;\nonly {{ one }}';
  const headline = page.getByLabel('Headline of caption 1', { exact: true });
  await headline.fill(typed);
  const current = '.figure-caption [data-current] b';
  await page.locator(`.share-preview ${current}`).getByText('only {{ one }}').waitFor();
  await page.keyboard.press('Escape');
  await page.reload();
  await shown(page);
  await openFigureTab(page);
  assert.equal(await headline.inputValue(), typed);
  await control(page, 'HTML').click();
  await control(page, 'Copy figure').click();
  await page.getByText('Copied.').waitFor();
  const embed = await openEmbed(site, await page.evaluate(() => navigator.clipboard.readText()));
  context.after(() => embed.page.close());
  assert.equal(await embed.page.locator(current).textContent(), typed);
  await control(page, 'Restore the suggestion').click();
  assert.notEqual(await headline.inputValue(), typed);
  assert.deepEqual([...problems, ...embed.problems], []);

  // Pasted names need the same consent as for a link.
  await page.keyboard.press('Escape');
  await runText(page, PASTED);
  await openFigureTab(page);
  await control(page, 'Replace the names').click();
  assert.doesNotMatch(await page.getByLabel('The code to paste').inputValue(), /payroll|^$/);
});
