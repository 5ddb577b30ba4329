// Walks through every shipped story, once on a desktop and once on a phone.
//
// The steps of a story are taken inside the page: a round trip from the test costs more than the step itself.

import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { control, slider } from './controls.mjs';
import { collisionsOn } from './sight.mjs';
import { engineThere, openSite, withPage } from './site.mjs';

let site;

before(async () => {
  site = await openSite();
});
after(() => site.close());

/** Runs in the page: opens a story, presses Next up to its last step, and returns what was wrong on the way. */
async function walk(name) {
  const element = document.querySelector('highwater-playground');
  const find = (selector) => element.shadowRoot.querySelector(selector);
  // After the frame, so that the stage has reacted to any change of its size.
  const painted = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  // The markup without what an eye would miss, such as labels for screen readers and how far a timer has run.
  const looks = (stage) =>
    stage.outerHTML
      .replace(/<!--.*?-->/g, '')
      .replace(/<span class="unseen">.*?<\/span>| (aria-\w+|title|tabindex|stroke-dasharray)="[^"]*"/g, '');

  if (element.story !== name) {
    element.story = name;
    await new Promise((resolve) => element.addEventListener('highwater-ready', resolve, { once: true }));
  }
  // The board, and the stage for quorums and groups, are loaded when they are first needed.
  while (find('.st-stage') === null) await painted();
  const faults = [];
  let steps = 0;
  for (let before = null; find('.st-stage') !== null; steps++) {
    await painted();
    const [step, now] = [find('.fold-note').textContent, looks(find('.st-stage'))];
    const found = [...globalThis.collisionsOn(find('.st-stage')), ...(now === before ? ['the same picture'] : [])];
    faults.push(...found.map((fault) => `${name}, ${step}: ${fault}`));
    if (/^(\d+) of \1$/.test(step)) break;
    if (steps > 100) throw new Error(`${name} does not get beyond ${step}`);
    before = now;
    // The second press skips the animation.
    const next = find('.caption-way .primary');
    next.click();
    next.click();
  }
  return { faults, steps };
}

/** Presses a key on the time slider, which has the focus, and returns the state that it leads to. */
async function stateAfter(page, key) {
  await page.keyboard.press(key);
  return page.evaluate(() => {
    const { position, digest, shadowRoot } = document.querySelector('highwater-playground');
    const hasAlert = [...shadowRoot.querySelectorAll('[role=alert]')].some((alert) => alert.checkVisibility());
    return { position, digest, hasAlert };
  });
}

async function assertReturnsToItsStart(page, name) {
  await engineThere(page);
  await slider(page).focus();
  const start = await stateAfter(page, 'Home');
  const end = await stateAfter(page, 'End');
  assert.ok(start.digest !== undefined && end.position > start.position && !end.hasAlert, name);
  assert.deepEqual(await stateAfter(page, 'Home'), start, name);
}

async function storyNames(page) {
  await control(page, 'Stories').click();
  await page.locator('.story-card').nth(30).waitFor();
  const names = await page.locator('.story-card').evaluateAll((cards) => cards.map(({ dataset }) => dataset.story));
  await page.keyboard.press('Escape');
  return names;
}

for (const [width, height, andBack] of [
  [1280, 800, true],
  [390, 844, false],
]) {
  const claim = `in every story each Next changes the picture, and no label covers another, ${width} px`;
  test(andBack ? `${claim}; going back restores the first state` : claim, () =>
    withPage(site, { viewport: { width, height }, driven: true }, async (page) => {
      await engineThere(page);
      await page.evaluate(`globalThis.collisionsOn = ${collisionsOn}`);
      const walks = [];
      for (const name of await storyNames(page)) {
        walks.push(await page.evaluate(walk, name));
        if (andBack) await assertReturnsToItsStart(page, name);
      }
      assert.deepEqual(
        walks.flatMap(({ faults }) => faults),
        [],
      );
      assert.ok(walks.filter(({ steps }) => steps > 0).length > 30, 'most stories have steps on the stage');
    }),
  );
}
