// @ts-check
// Contact sheets of the steps of stories, for judging whether each picture shows what its caption says.
//
//   node tools/bench/contact_sheets.mjs FOLDER [--phone] [STORY | STORY/CAPTION]…
//
// It plays the story files in the page of dist/, so a changed caption needs no new build. Without names it takes all
// shipped stories. What the test over all steps would find is printed below each picture.

import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { faultsOfStep, goToStep, provideChecks } from '../../web/test/browser/legibility.mjs';
import { openPage, openSite, waitForEngine } from '../../web/test/browser/site.mjs';
import { storyFiles } from '../build/story_files.mjs';
import { Stop, script } from '../run/command.mjs';

const FORMATS = {
  desktop: { viewport: { width: 1366, height: 650 }, deviceScaleFactor: 0.625, columns: 2, rows: 3 },
  phone: { viewport: { width: 390, height: 664 }, deviceScaleFactor: 0.75, columns: 6, rows: 2 },
};

/** @typedef {{ name: string, picture: Buffer, faults: string[] }} Step */

/**
 * Runs in the page.
 * @param {string} text
 */
function openText(text) {
  const element = /** @type {HTMLElement} */ (document.querySelector('highwater-playground'));
  return new Promise((resolve, reject) => {
    element.addEventListener('highwater-ready', resolve, { once: true });
    element.addEventListener('highwater-trouble', (event) => reject(Reflect.get(event, 'detail').message));
    // A link to the story before would win over `src`.
    history.replaceState(null, '', '#');
    element.setAttribute('src', URL.createObjectURL(new Blob([text])));
  });
}

/**
 * @param {import('playwright-core').Page} page
 * @param {string[]} wanted
 * @returns {AsyncGenerator<Step>}
 */
async function* stepsOf(page, wanted) {
  const { width = 0, height = 0 } = page.viewportSize() ?? {};
  // Without the page's header and time bar.
  const clip = { x: 0, y: 48, width, height: height - 100 };
  for (const { name, script: text, texts } of storyFiles()) {
    const ids = texts
      .flatMap(({ id, part }) => (part === 'headline' ? id : []))
      .filter((id) => wanted.length === 0 || wanted.includes(name) || wanted.includes(`${name}/${id}`));
    if (ids.length === 0) continue;
    await page.evaluate(openText, text).catch((error) => {
      throw new Stop(`${name}: ${error.message}`);
    });
    for (const id of ids) {
      const faults = await page.evaluate(({ id, text }) => goToStep(text, id).then(() => faultsOfStep(text)), {
        id,
        text,
      });
      yield { name: `${name}/${id}`, faults, picture: await page.screenshot({ type: 'jpeg', quality: 85, clip }) };
    }
  }
}

/** @type {(steps: Step[], format: typeof FORMATS.desktop) => string} */
function sheetOf(steps, { viewport, deviceScaleFactor, columns }) {
  const figure = (/** @type {Step} */ { name, picture, faults }) =>
    `<figure><img src="data:image/jpeg;base64,${picture.toString('base64')}">` +
    `<b>${name}</b> ${faults.join('; ').replaceAll('<', '&lt;')}</figure>`;
  return `<style>
    body {
      display: inline-grid; grid-template-columns: repeat(${columns}, ${viewport.width * deviceScaleFactor}px);
      gap: 4px; margin: 0; background: #333;
    }
    figure { margin: 0; color: #fb8; font: 14px sans-serif; overflow-wrap: anywhere; }
    img { display: block; }
    b { color: white; }
  </style>${steps.map(figure).join('')}`;
}

await script(async () => {
  const { values, positionals } = parseArgs({ options: { phone: { type: 'boolean' } }, allowPositionals: true });
  const [folder, ...wanted] = positionals;
  if (folder === undefined)
    throw new Stop('Usage: node tools/bench/contact_sheets.mjs FOLDER [--phone] [STORY[/CAPTION]]…');
  const format = values.phone ? FORMATS.phone : FORMATS.desktop;
  const { columns, rows, ...screen } = format;
  mkdirSync(folder, { recursive: true });
  const site = await openSite();
  try {
    const { page } = await openPage(site, { ...screen, driven: true });
    const sheet = await site.newPage({});
    await page.goto(site.firstStory);
    await waitForEngine(page);
    await provideChecks(page);
    const steps = [];
    for await (const step of stepsOf(page, wanted)) steps.push(step);
    if (steps.length === 0) throw new Stop(`No shipped story or step is called ${wanted.join(' or ')}.`);
    for (let number = 1; (number - 1) * columns * rows < steps.length; number++) {
      await sheet.setContent(sheetOf(steps.slice((number - 1) * columns * rows, number * columns * rows), format));
      await sheet.locator('body').screenshot({ path: join(folder, `${String(number).padStart(2, '0')}.png`) });
    }
    for (const { name, faults } of steps) for (const fault of faults) console.log(`${name}: ${fault}`);
    console.log(`${steps.length} steps are in ${folder}.`);
  } finally {
    await site.close();
  }
});
