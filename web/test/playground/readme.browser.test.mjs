// @ts-check
// The README's embed without the other tests' shortcuts: in a Chromium with its usual settings, fonts and clock.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chromium } from 'playwright-core';
import { copyPlayground } from '../../../tools/build/site/playground_files.mjs';
import { launchOptions } from '../../../tools/run/browser.mjs';
import { onTestFinished, test } from '../browser/test.mjs';
import { playReadmeEmbed } from '../webdriver/readme_page.mjs';

test("the README's embed loses a record, with one press for each step", async () => {
  const folder = mkdtempSync(join(tmpdir(), 'highwater-readme-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  copyPlayground(join(folder, 'highwater'));
  const browser = await chromium.launch(launchOptions());
  onTestFinished(() => browser.close());
  const page = await browser.newPage();
  await playReadmeEmbed(
    {
      goto: (url) => page.goto(url),
      run: (script) => page.evaluate(script),
      click: async (script) => {
        const element = await page.waitForFunction(/** @type {() => Element} */ (script));
        await element.click();
      },
    },
    folder,
  );
});
