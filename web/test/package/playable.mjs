// @ts-check
// The README's embed from the installed package, in a column of text.

import assert from 'node:assert/strict';
import { test } from 'vitest';
import { driveClock, playUntil } from '../browser/clock.mjs';
import { control } from '../browser/controls.mjs';
import { of } from '../browser/site.mjs';
import { followTry } from '../browser/tour.mjs';
import { looksAt, visit } from '../docs/reader.mjs';
import { snippet } from '../webdriver/readme_page.mjs';
import { command, folderWith } from './project.mjs';

test("the README's embed keeps one height through its tour, and takes the reader's own actions", async () => {
  const head = '<!doctype html><title>Replication</title><link rel="icon" href="data:,">';
  const folder = folderWith({ 'index.html': `${head}<main style="width:704px">${snippet}<p>More text.</p></main>` });
  assert.equal(command(folder, 'copy', 'highwater').status, 0);
  assert.equal(command(folder, 'check', 'index.html').status, 0);
  await visit(folder, {}, async (page, address) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await driveClock(page);
    await page.goto(address);
    const element = page.locator('highwater-playground');
    await looksAt(element);
    const { headlines, layouts, isOver } = await followTry(element, 11);
    console.log(JSON.stringify(layouts));
    assert.equal(layouts.length, 1);
    assert.ok(layouts[0].height <= 760 && layouts[0].brokers.length === 3);
    assert.match(headlines[2] ?? '', /\blost\b/);
    assert.ok(isOver);

    await control(page, 'Start over').click();
    for (const [index, acks] of ['0', '1', 'all'].entries()) {
      await page.getByRole('radio', { name: new RegExp(`acks=${acks}`) }).check();
      await control(page, 'Send a record').click();
      await playUntil(
        page,
        page.locator('.st-client[data-kind=producer]').getByText('DEF'.charAt(index), { exact: true }),
      );
    }
    await control(page, 'Crash: broker 1').click();
    await playUntil(page, page.locator('.st-client[data-kind=controller]').getByText(/broker 2 leads/));
    assert.match(await of(page, 'text'), /^begin.*producer-acks-0.*producer-acks-1.*^produce.*^crash b1$/ms);
    assert.deepEqual((await followTry(element, 0)).layouts, layouts);
  });
});
