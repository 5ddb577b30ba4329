// @ts-check
// The README's embed without the other tests' shortcuts: in a Chromium with its usual settings, fonts and clock.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { copyPlayground } from '../../../tools/build/site/playground_files.mjs';
import { onTestFinished, test } from '../browser/test.mjs';
import { openBrowser } from '../webdriver/driver.mjs';
import { playReadmeEmbed } from '../webdriver/readme_page.mjs';

test("the README's embed loses a record, with one press for each step", async () => {
  const folder = mkdtempSync(join(tmpdir(), 'highwater-readme-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  copyPlayground(join(folder, 'highwater'));
  const browser = await openBrowser('chromium');
  onTestFinished(() => browser.close());
  await playReadmeEmbed(browser, folder);
});
