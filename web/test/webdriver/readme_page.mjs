// @ts-check
// The README's embed, exactly as the README prints it, in a page outside the checkout.

import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { until } from './driver.mjs';
import { serveFolder } from './server.mjs';

export const [, snippet = ''] = /```html\n(.*?)```/s.exec(readFileSync('README.md', 'utf8')) ?? [];

/** What *Try* offers up to the loss, and after it. */
const STEPS = ['send one record', 'send one with acks=1', 'crash the leader now', 'start broker 1 again'];

/**
 * Follows *Try* in real time, with one press for each step, until a record is lost.
 * @param {Pick<Awaited<ReturnType<typeof import('./driver.mjs').openBrowser>>, 'goto' | 'run' | 'click'>} browser
 * @param {string} folder The top of a site, with the playground's files in `highwater`.
 */
export async function playReadmeEmbed(browser, folder) {
  writeFileSync(join(folder, 'index.html'), `<!doctype html><title>An article</title>\n${snippet}`);
  const { address, errors } = await serveFolder(folder);
  const tryButton = () => document.querySelector('highwater-playground')?.shadowRoot?.querySelector('.onward');
  const shown = () => {
    const root = document.querySelector('highwater-playground')?.shadowRoot;
    return { step: root?.querySelector('.onward')?.textContent, headline: root?.querySelector('h2')?.textContent };
  };
  await browser.goto(address);
  for (const step of STEPS) {
    if (step !== STEPS[0]) await browser.click(tryButton);
    await until(async () => errors.length > 0 || (await browser.run(shown)).step?.includes(step), step);
    assert.deepEqual(errors, []);
  }
  assert.match((await browser.run(shown)).headline, /\blost\b/);
}
