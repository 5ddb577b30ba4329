// @ts-check
// The installed package in each site generator, and in plain pages under strict conditions.
// With HIGHWATER_RECORD=1 this also keeps each generator's HTML in fixtures/generated_html, for the quick tests.

import assert from 'node:assert/strict';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { onTestFinished, test } from 'vitest';
import { driveClock } from '../browser/clock.mjs';
import { generators } from './generators.mjs';
import { installPackage } from './installed.mjs';
import { formsOf, story, TRIED_ATTRIBUTES } from './pages.mjs';
import { looksAt, losesARecord, playsAStep, visit } from './reader.mjs';
import { serve } from './serve.mjs';
import { buildSite } from './sites.mjs';
import { shell } from './tools.mjs';

/** @import { Locator, Page } from 'playwright-core' */
/** @import { Generator } from './generators.mjs' */

const project = installPackage();
const files = join(project, 'highwater');
shell('npx highwater-playground copy highwater', project);
cpSync(join(import.meta.dirname, 'sites/html'), project, { recursive: true });

/** By generator, the code that Share gives for one moment. */
const shared = await visit(files, {}, async (page, address) => {
  await page.goto(`${address}?story=replication_factor_one&at=gone`);
  const { position } = await looksAt(page.locator('highwater-playground'));
  await page.getByRole('button', { name: 'Share' }).first().click();
  await page.getByRole('button', { name: 'HTML', exact: true }).click();
  await page.locator('.share-preview').waitFor();
  await page.getByText('Set up your site (once)').click();
  const withScript = page.getByLabel('Start the code with the script');
  const code = new Map();
  for (const [name, { dialect, base = '/', addsBase, served = 'highwater' }] of Object.entries(generators)) {
    await page.getByRole('button', { name: dialect.extension === 'adoc' ? 'HTML' : 'Markdown', exact: true }).click();
    await withScript.check();
    await page.getByLabel('Where does your site serve the files?').fill((addsBase ? '/' : base) + served);
    await withScript.setChecked(name !== 'vitepress');
    code.set(name, await page.locator('.share textarea').inputValue());
  }
  return { position, code };
});

for (const [name, generator] of Object.entries(generators)) {
  test(name, async () => {
    const { pages, output } = buildSite(name, generator, { files, pasted: shared.code.get(name) });
    const forms = formsOf(generator);
    const checked = shell(`npx highwater-playground check "${pages}/*.${generator.dialect.extension}"`, project);
    const summary = `${forms.length + 3} stories in . files, 0 problems`;
    // MkDocs publishes a page as a folder, so its `src` also tests the element's second try.
    const warning = '\\S+ warning: src="payments.story": .*; write src="../payments.story"';
    assert.match(checked, new RegExp(name === 'mkdocs' ? `^${warning}\n${summary}, 1 warning\n$` : `^${summary}\n$`));

    await visit(output, generator, async (page, address) => {
      const isSlides = name === 'reveal';
      const nextSlide = () => page.getByRole('button', { name: 'next slide' }).click();
      /** @param {string} link */
      const follow = (link) => (isSlides ? nextSlide() : page.getByRole('link', { name: link }).click());
      await page.goto(address);
      await playsAStep(page.locator('#shipped'));
      assert.ok(!(await page.locator('#shipped').evaluate(showsFallback)));
      await page.evaluate('window.sameDocument = true');

      await follow('To the examples');
      for (const form of forms) {
        const element = page.locator(`highwater-playground#${form}`);
        while (isSlides && (await page.locator(`.present #${form}`).count()) === 0) await nextSlide();
        assert.equal((await playsAStep(element)).trim(), story, form);
      }
      assert.equal(await page.evaluate('window.sameDocument'), generator.clientSide, 'client-side navigation');
      if (process.env.HIGHWATER_RECORD === '1') await record(name, page);
      await followsThemeAndPrints(page.locator('#src'), generator);

      if (!isSlides) {
        await page.goBack();
        await looksAt(page.locator('#shipped'));
      }
      await follow('To the pasted code');
      const pasted = page.locator('highwater-playground:not([id])');
      assert.equal((await looksAt(pasted)).position, shared.position);
      assert.equal(await pasted.evaluate((element) => element.querySelectorAll('img, svg[role=img]').length), 1);

      const opened = page.context().waitForEvent('page');
      await pasted.getByRole('button', { name: 'Open in full' }).click();
      assert.equal((await looksAt((await opened).locator('highwater-playground'))).position, shared.position);
    });

    await visit(output, generator, async (page, address) => {
      await driveClock(page);
      await page.goto(address);
      const element = page.locator('#playable');
      if (name !== 'reveal') await page.getByRole('link', { name: 'To the playable embed' }).click();
      while (name === 'reveal' && (await page.locator('.present #playable').count()) === 0)
        await page.getByRole('button', { name: 'next slide' }).click();
      await losesARecord(element);
    });
  });
}

for (const [name, generator] of Object.entries(generators).filter(([, { nested }]) => nested)) {
  test(`${name}: check passes exactly the embeds that play`, async () => {
    const { pages, output } = buildSite(name, generator, { files, pasted: shared.code.get(name) });
    const file = join(pages, `guide/page.${generator.dialect.extension}`);
    /** @type {typeof import('../../package/check')} */
    const { check } = await import(pathToFileURL(join(project, 'node_modules/highwater-playground/cli/check.js')).href);
    const lines = readFileSync(file, 'utf8').split('\n');
    const failingLines = (await check(file)).problems.map(({ line }) => lines[line - 1] ?? '');
    const passing = TRIED_ATTRIBUTES.filter((one) => !failingLines.some((line) => line.includes(` ${one} `)));

    const playing = await visit(output, { ...generator, tolerated: /\.story|_two\.reel/ }, async (page, address) => {
      // The event does not bubble, but it can be captured.
      await page.addInitScript(() =>
        addEventListener(
          'highwater-trouble',
          ({ target }) => /** @type {Element} */ (target).toggleAttribute('data-trouble', true),
          true,
        ),
      );
      await page.goto(address + generator.nested);
      await page.waitForLoadState('networkidle');
      const found = [];
      for (const [index, attributes] of TRIED_ATTRIBUTES.entries()) {
        const element = page.locator('highwater-playground').nth(index);
        await element.evaluate((node) => node.scrollIntoView({ behavior: 'instant', block: 'center' }));
        const content = element.locator(attributes.includes('what-if') ? '.what-if-sides' : '.time-bar, [part=lesson]');
        await content
          .or(element.and(page.locator('[data-trouble]')))
          .first()
          .waitFor({ state: 'attached' });
        if ((await element.getAttribute('data-trouble')) === null) found.push(attributes);
      }
      assert.equal(await page.locator('dialog[open]').count(), 0);
      return found;
    });
    console.log(`${playing.length} of ${TRIED_ATTRIBUTES.length} play: ${playing.join('; ')}`);
    assert.ok(playing.length >= 4 && playing.length < TRIED_ATTRIBUTES.length);
    assert.deepEqual(passing, playing);
  });
}

/** @param {Element} element */
function showsFallback(element) {
  return element.shadowRoot?.querySelector('slot') !== null;
}

/**
 * @param {Locator} element
 * @param {Generator} generator
 */
async function followsThemeAndPrints(element, { dark }) {
  const page = element.page();
  const node = await element.elementHandle();
  /** @param {boolean} isDark */
  const paperIsDark = (isDark) =>
    page.waitForFunction(
      ({ node, isDark }) => node && Number(getComputedStyle(node).backgroundColor.match(/\d+/)) < 128 === isDark,
      { node, isDark },
    );
  await paperIsDark(false);
  await page.evaluate('scrollTo(0, 0)');
  if (dark === undefined) await page.emulateMedia({ colorScheme: 'dark' });
  for (const control of dark ?? []) await page.locator(`${control}:visible`).first().click();
  await paperIsDark(true);

  await page.emulateMedia({ media: 'print' });
  await paperIsDark(false);
  assert.ok(await element.getByRole('heading', { name: 'Two copies.' }).isVisible());
  assert.ok(await element.locator('.st-row').last().isVisible());
  assert.ok(!(await element.locator('.time-bar').isVisible()));
  await page.emulateMedia({ media: 'screen' });
}

/**
 * Keeps the examples as the server sent them. Slides are made in the browser, so there it keeps what the browser has.
 * @param {string} name
 * @param {Page} page
 */
async function record(name, page) {
  const html = name === 'reveal' ? await page.content() : await (await fetch(page.url())).text();
  // Quarto closes the element before its code, and leaves an empty paragraph where the writer closed it.
  const opening = /(<p>)?<highwater-playground id="?(fence|numbered|script)[^>]*>/;
  const rest = /(<\/highwater.*?<p><\/p>|.*?<\/highwater-playground>(<\/p>)?)/;
  const examples = html.match(new RegExp(opening.source + rest.source, 'gs'));
  const head = '<!-- Generated by HIGHWATER_RECORD=1 npm run test:docs. -->';
  writeFileSync(`web/test/fixtures/generated_html/${name}.html`, `${head}\n${examples?.join('\n')}\n`);
}

const policy = [
  ...["default-src 'none'", "script-src 'self' 'wasm-unsafe-eval'", "style-src 'self'", "connect-src 'self'"],
  ...['img-src data:', "base-uri 'none'", "form-action 'none'", "require-trusted-types-for 'script'"],
].join('; ');

for (const form of ['highwater-playground.js', 'highwater-playground.inline.js']) {
  test(`plain HTML with a strict content security policy, ${form}`, () =>
    visit(project, { headers: { 'content-security-policy': policy } }, async (page, address) => {
      const path = join(project, 'node_modules/highwater-playground', form);
      // The one-file form has to do without any other file.
      if (form.includes('inline')) await page.route('**/highwater/**', (route) => route.abort());
      await page.route('**/highwater-playground.js', (route) => route.fulfill({ path }));
      const element = page.locator('highwater-playground');
      await page.goto(address);
      await playsAStep(element);
      await page.goto(`${address}second.html`);
      await playsAStep(element);
      await element.getByRole('tab', { name: 'Produce' }).click();
      await element.getByRole('button', { name: 'Send', exact: true }).click();
      // In a text column, the Produce tab has no room for the events.
      await element.getByRole('tab', { name: 'Events' }).click();
      await element
        .locator('.log')
        .getByText(/appended/)
        .first()
        .waitFor();
    }));
}

test('plain HTML with the files on another origin, which has no type for the engine', async () => {
  const other = await serve(project, {
    headers: { 'access-control-allow-origin': '*' },
    wasm: 'application/octet-stream',
  });
  onTestFinished(() => void other.close());
  const elsewhere = readFileSync(join(project, 'second.html'), 'utf8').replace('src="', `src="${other.address}`);
  writeFileSync(join(project, 'elsewhere.html'), elsewhere);
  await visit(project, {}, async (page, address) => {
    const engine = page.waitForResponse(`${other.address}highwater/highwater-playground.wasm.xz`);
    await page.goto(`${address}elsewhere.html`);
    await Promise.all([engine, playsAStep(page.locator('highwater-playground'))]);
  });
});
