// @ts-check
// The README's embed, exactly as the README prints it, in a page outside the checkout.

import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { until } from './driver.mjs';
import { serveFolder } from './server.mjs';

const [, snippet = ''] = /```html\n(.*?)```/s.exec(readFileSync('README.md', 'utf8')) ?? [];
const story = readFileSync(`crates/scenario/stories/${/story="(\w+)"/.exec(snippet)?.[1]}.story`, 'utf8');
const headlines = [...story.matchAll(/^say \S+ "(.*?)"/gm)].map(([, headline]) => headline);

/**
 * Plays it to its last caption in real time, with one press for each step.
 * @param {Awaited<ReturnType<typeof import('./driver.mjs').openBrowser>>} browser
 * @param {string} folder The top of a site, with the playground's files in `highwater`.
 */
export async function playReadmeEmbed(browser, folder) {
  writeFileSync(join(folder, 'index.html'), `<!doctype html><title>An article</title>\n${snippet}`);
  const { address, errors } = await serveFolder(folder);
  const pausedAt = () => {
    const element = document.querySelector('highwater-playground');
    return !element?.playing && element?.shadowRoot?.querySelector('#headline')?.textContent;
  };
  await browser.goto(address);
  assert.ok(headlines.length > 2);
  for (const [index, headline] of headlines.entries()) {
    if (index > 0)
      await browser.click(() => document.querySelector('highwater-playground')?.shadowRoot?.querySelector('.onward'));
    await until(async () => errors.length > 0 || (await browser.run(pausedAt)) === headline, `${headline}`);
    assert.deepEqual(errors, []);
  }
  assert.equal(await browser.run(() => document.querySelector('highwater-playground')?.digest), null, 'no engine');
}
