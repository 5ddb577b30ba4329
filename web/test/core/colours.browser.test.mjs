// @ts-check
// The colours that the browser mixes for records, by default and from what a host page sets.

import assert from 'node:assert/strict';
import { hexColour, rgbOf } from '../../features/share/picture/palette.ts';
import { openEmbed, openPage } from '../browser/site.mjs';
import { site, test } from '../browser/test.mjs';

const EMBED = '<highwater-playground story="the_life_of_a_batch"></highwater-playground>';
const ACCENT = rgbOf('#1c5ba8');
const WHITE = [255, 255, 255];

/**
 * Gives the element this style, and returns the colours of a record of each epoch, and of other looks.
 * @param {import('playwright-core').Page} page
 */
async function coloursWith(page, style = '') {
  await page.locator('.st-record').first().waitFor();
  return page.locator('highwater-playground').evaluate((host, style) => {
    host.setAttribute('style', style);
    const context = /** @type {OffscreenCanvasRenderingContext2D} */ (new OffscreenCanvas(1, 1).getContext('2d'));
    const pixel = (/** @type {string} */ colour) => {
      context.clearRect(0, 0, 1, 1);
      context.fillStyle = colour;
      context.fillRect(0, 0, 1, 1);
      return [...context.getImageData(0, 0, 1, 1).data.slice(0, 3)];
    };
    /** @param {string} classes @param {string} property */
    const of = (classes, property = 'background-color') => {
      const sample = Object.assign(document.createElement('div'), { className: classes });
      host.shadowRoot?.querySelector('.st-shapes')?.append(sample);
      const colour = pixel(getComputedStyle(sample).getPropertyValue(property));
      sample.remove();
      return colour;
    };
    return {
      paper: pixel(getComputedStyle(host).backgroundColor),
      card: of('look-card'),
      record: of('look-committed data-0'),
      'on-record': of('look-committed data-0', 'color'),
      ofNextEpoch: of('look-committed data-1'),
      data: of('look-uncommitted data-0', 'border-top-color'),
      mark: of('path-safeMark data-0', 'fill'),
      'at-risk': of('look-atRisk'),
      isr: of('look-inSync'),
    };
  }, style);
}

/** @param {number[]} one @param {number[]} other */
const isAlike = (one, other) => one.every((value, index) => Math.abs(value - (other[index] ?? 0)) <= 1);

for (const theme of /** @type {const} */ (['light', 'dark']))
  test(`the full page has the colours of an export, ${theme}`, async () => {
    const { page } = await openPage(site, { colorScheme: theme });
    await page.goto(site.firstStory);
    const { ofNextEpoch, ...colours } = await coloursWith(page);
    const wrong = Object.entries(colours).filter(([name, rgb]) => !isAlike(rgb, rgbOf(hexColour(name, theme))));
    assert.deepEqual(wrong, []);
    assert.deepEqual(ofNextEpoch, colours.record);
  });

test('the accent tints the records, a grey one gives grey, and the paper is the background', async () => {
  const { page } = await openEmbed(site, EMBED);
  assert.deepEqual((await coloursWith(page)).paper, rgbOf('#fdfcf9'));
  const green = await coloursWith(page, '--hw-accent: rgb(0, 120, 0); --hw-paper: rgb(250, 240, 200)');
  assert.deepEqual(green.paper, [250, 240, 200]);
  assert.deepEqual(green.data, [0, 120, 0]);
  for (const [red = 0, middle = 0, blue = 0] of [green.record, green.mark])
    assert.ok(middle > Math.max(red, blue) + 30);
  for (const theme of ['light', 'dark'])
    for (const accent of ['black', 'grey', 'white']) {
      const colours = await coloursWith(page, `color-scheme: ${theme}; --hw-accent: ${accent}`);
      for (const rgb of [colours.record, colours['on-record'], colours.mark])
        assert.ok(Math.max(...rgb) - Math.min(...rgb) <= 1, `${theme}, ${accent}: ${rgb}`);
    }
});

test('a host that colours the records or their letters gets them in full colour', async () => {
  const { page } = await openEmbed(site, EMBED);
  const own = [1, 2, 3];
  /** The fill in epoch 0, which a tape's mark has too, the fill in epoch 1, and the letter. */
  const cases = {
    '--hw-epoch-0': [own, ACCENT, WHITE],
    '--hw-epoch-1': [ACCENT, own, WHITE],
    '--hw-epoch-5': [ACCENT, ACCENT, WHITE],
    '--hw-on-epoch': [ACCENT, ACCENT, own],
    '--hw-on-accent': [ACCENT, ACCENT, own],
  };
  assert.deepEqual((await coloursWith(page, '--hw-epoch-0: var(--hw-accent)')).record, ACCENT);
  for (const [property, expected] of Object.entries(cases)) {
    const colours = await coloursWith(page, `${property}: rgb(${own})`);
    assert.deepEqual([colours.record, colours.ofNextEpoch, colours['on-record']], expected, property);
    assert.deepEqual([colours.mark, colours.data], [colours.record, colours.record], property);
  }
});

test('a host’s colours are also found in a browser without style queries', async () => {
  const prepare = (/** @type {import('playwright-core').Page} */ page) =>
    page.addInitScript(() => {
      const { replaceSync } = CSSStyleSheet.prototype;
      CSSStyleSheet.prototype.replaceSync = function (text) {
        replaceSync.call(this, text.replaceAll('style(--', 'unknown(--'));
      };
    });
  const style = '--hw-on-accent: rgb(1, 2, 3)';
  const styled = await openEmbed(site, EMBED.replace('>', ` style="${style}">`), { prepare });
  const colours = await coloursWith(styled.page, style);
  assert.deepEqual([colours.record, colours['on-record']], [ACCENT, [1, 2, 3]]);
  // They are looked for once, so a later change shows that no query is at work.
  const plain = await openEmbed(site, EMBED, { prepare });
  assert.ok(isAlike((await coloursWith(plain.page, style)).record, rgbOf('#8fb8ef')));
});

test('on paper a record is black, with a white letter', async () => {
  const { page } = await openEmbed(site, EMBED, { colorScheme: 'dark' });
  await page.locator('.st-record').first().waitFor();
  await page.emulateMedia({ media: 'print' });
  const colours = await coloursWith(page);
  assert.deepEqual([colours.record, colours.mark, colours['on-record']], [[0, 0, 0], [0, 0, 0], WHITE]);
});

test('Send is filled only where there is no main button', async () => {
  const fillOf = (/** @type {import('playwright-core').Page} */ page) =>
    page.locator('.st-send').evaluate((button) => getComputedStyle(button).backgroundColor);
  const { page } = await openEmbed(site, '<highwater-playground controls="play"></highwater-playground>');
  await page.locator('.caption .onward').waitFor();
  assert.equal(await fillOf(page), 'rgb(255, 255, 255)');
  await page.locator('.caption .onward').evaluate((button) => button.remove());
  assert.equal(await fillOf(page), `rgb(${ACCENT.join(', ')})`);
});
