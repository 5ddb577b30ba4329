// The page by keyboard alone, under reduced motion, in every width, and on a phone.

import assert from 'node:assert/strict';
import { setViewport } from '../browser/chromium.mjs';
import { playFor } from '../browser/clock.mjs';
import {
  control,
  laptop,
  openTab,
  phone,
  playToRest,
  playUntilLogged,
  slider,
  withDetails,
} from '../browser/controls.mjs';
import { of } from '../browser/site.mjs';
import { site, test } from '../browser/test.mjs';

const moving = { ...laptop, reducedMotion: 'no-preference' };

test('everything is reached and done by keyboard alone', async () => {
  await withDetails(site, moving, async (page) => {
    const focused = () =>
      page.evaluate(() => {
        const inner = document.activeElement?.shadowRoot?.activeElement;
        if (inner === null || inner === undefined) return '';
        const name =
          inner.getAttribute('aria-label') ?? inner.getAttribute('name') ?? `in ${inner.parentElement?.ariaLabel}`;
        return `${inner.localName}.${inner.className} ${name}`;
      });
    await openTab(page, 'Produce');
    await control(page, 'Free play').focus();
    const reached = [];
    for (let i = 0; i < 90; i++) {
      await page.keyboard.press('Tab');
      const now = await focused();
      if (now === '') break;
      reached.push(now);
    }
    for (const wanted of [
      /^select/,
      /help-button/,
      /details-button/,
      /primary/,
      /term/,
      /input.* key/,
      /input.* value/,
      /^button.* in acks$/,
      /send/,
      /control play/,
      /scrubber/,
    ]) {
      assert.ok(
        reached.some((one) => wanted.test(one)),
        `${wanted} in\n${reached.join('\n')}`,
      );
    }
    const bar = slider(page);
    await bar.focus();
    const begin = await of(page, 'position');
    await page.keyboard.press('ArrowRight');
    await playFor(page, 700);
    assert.equal(await of(page, 'position'), begin + 1);
    await page.keyboard.press('ArrowLeft');
    assert.equal(await of(page, 'position'), begin);
    await page.keyboard.press('Shift+ArrowRight');
    const moment = await of(page, 'position');
    assert.ok(moment > begin);
    assert.match(await page.locator('.unseen[role=status]').textContent(), /\d\.\d{3} s\./);
    await page.keyboard.press('Home');
    await page.keyboard.press(' ');
    await control(page, 'Pause').waitFor();
    await page.keyboard.press(' ');
    await control(page, 'Play').waitFor();
    await page.keyboard.press(']');
    assert.equal(await page.getByLabel('Pace').inputValue(), 'event 2');
    await page.keyboard.press('End');
    assert.ok((await of(page, 'position')) >= moment);
    await page.keyboard.press('?');
    await page.getByRole('dialog').waitFor();
    await page.keyboard.press('Escape');
    await page.getByRole('dialog').waitFor({ state: 'hidden' });
    await page.keyboard.press('Home');
    await page.locator('[name=key]').fill('');
    await page.keyboard.type('., ?');
    assert.equal(await of(page, 'position'), begin);
    await page.keyboard.press('Enter');
    assert.match(await of(page, 'text'), /\nproduce orders\.placed key="\., \?" /);
  });
});

test('with reduced motion nothing is drawn between two moments', async () => {
  await withDetails(site, laptop, async (page) => {
    await page.evaluate(() => {
      const clock = document.querySelector('highwater-playground').shadowRoot.querySelector('.clock');
      globalThis.times = [];
      new MutationObserver(() => globalThis.times.push(clock.textContent)).observe(clock, {
        subtree: true,
        characterData: true,
        childList: true,
      });
    });
    await control(page, 'Next step').first().click();
    await playToRest(page);
    const times = new Set(await page.evaluate(() => globalThis.times));
    assert.ok(times.size > 0 && times.size < 12, [...times].join(' '));
  });
});

test('nothing scrolls sideways at any width, nor with text of twice the size', async () => {
  await withDetails(site, { viewport: { width: 1366, height: 650 }, font: 'DejaVu' }, async (page) => {
    for (const width of [1366, 768, 390, 320]) {
      await setViewport(page, { width, height: 664 });
      for (const size of ['100%', '200%']) {
        const overflow = await page.evaluate(async (size) => {
          document.documentElement.style.setProperty('font-size', size);
          // The stage learns of a new size in one frame, and is drawn again in the next.
          for (const _ of [1, 2]) await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
          return document.documentElement.scrollWidth - innerWidth;
        }, size);
        assert.ok(overflow <= 0, `${width} px, text at ${size}`);
      }
    }
  });
});

test('on a phone the tabs show one panel at a time, and produce sends', async () => {
  await withDetails(site, phone, async (page) => {
    assert.ok(!(await page.locator('[name=key]').isVisible()));
    await page.getByRole('tab', { name: 'Why' }).tap();
    assert.ok(await page.locator('.chain').isVisible());
    await page.getByRole('tab', { name: 'Produce' }).tap();
    assert.ok(await page.locator('[name=key]').isVisible());
    await control(page, 'Send').tap();
    await openTab(page, 'Events');
    await playUntilLogged(page, /once every in-sync replica had it/);
  });
});
